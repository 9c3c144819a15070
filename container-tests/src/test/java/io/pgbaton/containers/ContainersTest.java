package io.pgbaton.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.Network;
import io.pgbaton.fleet.hosts.Requirements;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Runs Kafka, PostgreSQL, the agents and the services from docker-compose.yml, and tests failover when the
/// primary's container is killed, paused or disconnected.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContainersTest {

    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final String SHOW = "docker compose exec failover pgbaton cluster show";

    private static boolean engineAnswered;
    private static ContainerFleet fleet;

    @BeforeAll
    static void up() throws IOException {
        engineAnswered = ContainerFleet.engineAnswers();
        fleet = ContainerFleet.up();
    }

    @AfterAll
    static void down() {
        if (fleet != null) {
            fleet.close();
        }
        if (!engineAnswered) {
            ContainerFleet.run("docker/engine.sh stop");
        }
    }

    @Test
    @Order(1)
    void bothClustersAreHealthy() {
        awaitWhole();
        assertThat(fleet.writable()).containsExactly("orders-1");
    }

    @Test
    @Order(2)
    void replacesKilledPrimaryAndSendsMail() throws IOException {
        fleet.type("docker compose kill orders-1");

        String primary = awaitAnotherThan("orders-1");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ContainerFleet.run("docker exec " + fleet.container("failover")
                                + " curl -s http://mail:8025/api/v1/messages"))
                        .contains("[orders] ", primary));
        fleet.type("docker compose start orders-1");
        awaitFollows("orders-1", primary);
    }

    @Test
    @Order(3)
    void replacesPausedPrimaryAndRejoinsIt() {
        String old = fleet.writable().getFirst();
        ContainerFleet.run("docker pause " + fleet.container(old));

        String primary = awaitAnotherThan(old);
        ContainerFleet.run("docker unpause " + fleet.container(old));
        awaitFollows(old, primary);
    }

    @Test
    @Order(4)
    void fencesDisconnectedPrimaryAndRejoinsIt() {
        String old = fleet.writable().getFirst();
        ContainerFleet.run("docker network disconnect " + fleet.network() + " " + fleet.container(old));

        String primary = awaitAnotherThan(old);
        ContainerFleet.run(
                "docker network connect --alias " + old + " " + fleet.network() + " " + fleet.container(old));
        awaitFollows(old, primary);
    }

    /// The engine's packet filter drops traffic on this machine's bridges. It must not affect the network of
    /// `./bench chaos`.
    @Test
    @Order(5)
    void engineDoesNotBlockTrafficBetweenNamespaces() throws IOException {
        String missing = Requirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        InetAddress right = InetAddress.getByName("10.86.0.2");
        try (Network network = Network.of(Map.of("left", "10.86.0.1", "right", right.getHostAddress()));
                ServerSocket server = network.host("right").namespace().call(() -> new ServerSocket(0, 1, right));
                Socket socket = network.host("left").namespace().call(() -> new Socket(right, server.getLocalPort()))) {
            assertThat(socket.isConnected()).isTrue();
        }
    }

    /// Waits until exactly one server accepts writes and it is not `old`, and returns it.
    private static String awaitAnotherThan(String old) {
        return await().atMost(PATIENCE)
                .until(fleet::writable, writable -> writable.size() == 1 && !writable.contains(old))
                .getFirst();
    }

    /// Waits until a write made after the fault reaches the old primary.
    private static void awaitFollows(String old, String primary) {
        String table = "since_" + System.nanoTime();
        fleet.query(primary, "CREATE TABLE " + table + " AS SELECT 'written' AS word");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(fleet.query(old, "SELECT word FROM " + table))
                        .isEqualTo("written"));
        awaitWhole();
        assertThat(fleet.writable()).containsExactly(primary);
        // otherwise the next failover within ten minutes would wait for an operator
        ContainerFleet.run(
                "docker exec " + fleet.container("failover") + " pgbaton cluster acknowledge --cluster orders");
    }

    /// `cluster show` fails while there is any finding. Each poll starts a JVM, so the interval is long.
    private static void awaitWhole() {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(3))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(fleet.type(SHOW))
                        .contains("orders-1", "orders-2", "orders-3", "billing-1", "billing-2")
                        .doesNotContain("WARNING"));
    }
}
