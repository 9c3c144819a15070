package io.pgbaton.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import io.pgbaton.fleet.hosts.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs Kafka, PostgreSQL, the agents and the services from docker-compose.yml, and tests failover when the
/// primary's container is killed, paused or disconnected.
@Tag("containers")
class ContainersTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String SHOW = "docker compose exec failover pgbaton cluster show";
    private static final String KILL = "docker compose kill orders-1";
    private static final String START = "docker compose start orders-1";

    private static boolean engineWasRunning;
    private static ContainerFleet fleet;

    @BeforeAll
    static void up() {
        engineWasRunning = ContainerFleet.isEngineRunning();
        fleet = ContainerFleet.up();
        assertThat(fleet.query("orders-1", "SELECT count(*) FROM pg_stat_replication"))
                .as("the standbys of orders-1 when the command that starts the fleet has returned")
                .isEqualTo("2");
    }

    @AfterAll
    static void down() {
        if (fleet != null) {
            fleet.close();
        }
        if (!engineWasRunning) {
            ContainerFleet.run("docker/engine.sh stop");
        }
    }

    @BeforeEach
    void restoreFirstPrimary() {
        awaitHealthy();
        if (!fleet.writable().contains("orders-1")) {
            ContainerFleet.run("docker exec " + fleet.container("failover")
                    + " pgbaton standby switchover --cluster orders --to orders-1");
            awaitHealthy();
        }
        assertThat(fleet.writable()).containsExactly("orders-1");
    }

    @Test
    void readmeHasTheCommandsThatTheseTestsRun() throws IOException {
        assertThat(Files.readAllLines(ContainerFleet.REPOSITORY.resolve("README.md")))
                .filteredOn(line -> line.startsWith("docker"))
                .map(line -> line.replaceFirst(" +#.*", ""))
                .containsExactly(
                        "docker/prepare.sh",
                        "docker compose up -d --build",
                        KILL,
                        SHOW,
                        START,
                        "docker compose down -v");
    }

    /// With `AOTMode=on`, Java fails if it cannot use the cache. Adapter caching makes it log any machine code.
    @ParameterizedTest
    @CsvSource({
        "pgbaton-service, pgbaton",
        "pgbaton-service, pgbaton-failover",
        "pgbaton-agent, pgbaton",
        "pgbaton-agent, sh /opt/pgbaton/lib/agent.sh"
    })
    void imagesHaveValidCachesWithoutMachineCode(String image, String launcher) {
        String options = "-XX:AOTMode=on -XX:+AOTAdapterCaching -Xlog:aot+codecache+init --dry-run";

        assertThat(ContainerFleet.run("docker run --rm --entrypoint env " + image + " PGBATON_JAVA_OPTS='" + options
                        + "' " + launcher))
                .contains("AOT Code Cache is empty");
    }

    /// `PGBATON_PROGRAMS=built` replaces only this stage. Compose always has BuildKit, unlike `docker build`.
    @Test
    void imagesCanStartFromAnExistingBuild() {
        assertThat(ContainerFleet.run("""
                echo 'services: {built: {image: pgbaton-built, build: {context: ., dockerfile: docker/Dockerfile, target: built}}}' |
                    docker compose -p pgbaton-built -f - build &&
                    docker run --rm pgbaton-built /distribution/bin/pgbaton --version && docker rmi pgbaton-built
                """)).containsPattern("(?m)^pgbaton \\d");
    }

    @Test
    void replacesKilledPrimaryAndSendsMail() {
        List<String> earlier = mailSubjects();
        fleet.compose(KILL);

        String primary = awaitNewPrimary("orders-1");
        Predicate<String> namesPrimary = subject -> subject.contains(primary);
        poll().until(() -> mailSubjects().stream().filter(namesPrimary).count()
                > earlier.stream().filter(namesPrimary).count());
        fleet.compose(START);
        awaitFollows("orders-1", primary);
    }

    @Test
    void replacesPausedPrimaryAndRejoinsIt() {
        String old = fleet.writable().getFirst();
        ContainerFleet.run("docker pause " + fleet.container(old));

        String primary = awaitNewPrimary(old);
        ContainerFleet.run("docker unpause " + fleet.container(old));
        awaitFollows(old, primary);
    }

    @Test
    void fencesDisconnectedPrimaryAndRejoinsIt() {
        String old = fleet.writable().getFirst();
        ContainerFleet.run("docker network disconnect " + fleet.network() + " " + fleet.container(old));

        String primary = awaitNewPrimary(old);
        ContainerFleet.run(
                "docker network connect --alias " + old + " " + fleet.network() + " " + fleet.container(old));
        awaitFollows(old, primary);
    }

    /// The engine's packet filter drops traffic on this machine's bridges. It must not affect the network of
    /// `./bench chaos`.
    @Test
    void engineDoesNotBlockTrafficBetweenNamespaces() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        InetAddress right = InetAddress.getByName("10.86.0.2");
        try (Network network = Network.of(Map.of("left", "10.86.0.1", "right", right.getHostAddress()));
                ServerSocket server = network.host("right").namespace().call(() -> new ServerSocket(0, 1, right));
                Socket socket = network.host("left").namespace().call(() -> new Socket(right, server.getLocalPort()))) {
            assertThat(socket.isConnected()).isTrue();
        }
    }

    /// Returns the mailbox's listing, split at the start of each subject about `orders`.
    private static List<String> mailSubjects() {
        String listing = ContainerFleet.run(
                "docker exec " + fleet.container("failover") + " curl -s http://mail:8025/api/v1/messages");
        return Stream.of(listing.split("\\[orders] ", -1)).skip(1).toList();
    }

    /// Waits until exactly one server accepts writes and it is not `old`, and returns it.
    private static String awaitNewPrimary(String old) {
        return poll().until(fleet::writable, writable -> writable.size() == 1 && !writable.contains(old))
                .getFirst();
    }

    /// Waits until a write made after the fault reaches the old primary.
    private static void awaitFollows(String old, String primary) {
        String table = "since_" + System.nanoTime();
        fleet.query(primary, "CREATE TABLE " + table + " AS SELECT 'written' AS word");
        poll().untilAsserted(() ->
                assertThat(fleet.query(old, "SELECT word FROM " + table)).isEqualTo("written"));
        awaitHealthy();
        assertThat(fleet.writable())
                .as(() -> fleet.compose("docker compose exec failover pgbaton cluster event orders --limit 40"))
                .containsExactly(primary);
        // otherwise the next failover within ten minutes would wait for an operator
        ContainerFleet.run(
                "docker exec " + fleet.container("failover") + " pgbaton cluster acknowledge --cluster orders");
    }

    /// Every poll starts processes in the containers. Frequent polls take the CPU that a primary needs for its lease.
    private static ConditionFactory poll() {
        return await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(3));
    }

    /// `cluster show` fails while there is any finding.
    private static void awaitHealthy() {
        poll().ignoreExceptions()
                .untilAsserted(() -> assertThat(fleet.compose(SHOW))
                        .contains("orders-1", "orders-2", "orders-3", "billing-1", "billing-2")
                        .doesNotContain("WARNING"));
    }
}
