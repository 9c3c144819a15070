package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Agents report which servers and agents are reachable from their hosts.
@RealCluster
@Tag("agent")
class ReachTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String PASSWORD = "never-to-be-seen";

    @Test
    void reportsReachabilityAndRelaysOtherAgentsReports(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1, "conninfo = '@conninfo password=" + PASSWORD + "'", "lease = 30s");
        TestNode second = cluster.standby(2, "lease = 30s");
        TestNode witness = cluster.node(3, "witness = true");
        witness.startAgent();
        cluster.await(3, beat -> true);
        cluster.change(1, 1, new Phase.Steady());

        assertAllReachable(first, 1);
        assertAllReachable(second, 2);
        assertAllReachable(witness, 3);
        assertFrequentRequestsOpenFewConnections(first, second);
        assertRelaysOnlyToMembers(first);
        assertHungServerTimesOut(first, second);
        assertStoppedServerUnreachableButAgentReachable(cluster, first);
        assertStoppedAgentUnreachable(first, witness);
        assertThat(first.get("/api/v1/reach").body()
                        + first.get("/api/v1/reach?of=3").body())
                .doesNotContain(PASSWORD);
    }

    private static void assertAllReachable(TestNode node, int number) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Reach reach = reach(node, "/api/v1/reach");
            assertThat(reach.from()).isEqualTo(new NodeId(number));
            assertThat(reach.targets()).hasSize(3).allMatch(Reach.Target::isWhole);
            assertThat(target(reach, 2).server()).isEqualTo(Reach.Way.OPEN);
            assertThat(target(reach, 3).server()).as("a witness has no server").isNull();
        });
    }

    /// Uses the server's session count, which includes the agents' sessions and one per query of this test.
    private static void assertFrequentRequestsOpenFewConnections(TestNode first, TestNode second) {
        long before = sessions(second);
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletableFuture.allOf(IntStream.range(0, 60)
                            .mapToObj(_ -> CompletableFuture.runAsync(() -> reach(first, "/api/v1/reach"), clients))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
        await().atMost(TIMEOUT).until(() -> sessions(second) > before);
        assertThat(sessions(second) - before).isLessThan(20);
    }

    private static void assertRelaysOnlyToMembers(TestNode first) {
        assertThat(reach(first, "/api/v1/reach?of=1").from()).isEqualTo(new NodeId(1));
        assertThat(reach(first, "/api/v1/reach?of=2").from()).isEqualTo(new NodeId(2));
        assertThat(first.get("/api/v1/reach?of=9").statusCode()).isEqualTo(404);
        assertThat(first.get("/api/v1/reach?of=http://127.0.0.1").statusCode()).isEqualTo(400);
        assertThat(first.get("/api/v1/reach?of=0").statusCode()).isEqualTo(400);
        assertThat(first.post(first.url() + "/api/v1/reach", "{}").statusCode()).isEqualTo(405);
    }

    /// The kernel still accepts the connection, but the server never responds.
    private static void assertHungServerTimesOut(TestNode first, TestNode second) {
        second.server.pause();
        try {
            // on a busy machine, the first responses may also report other nodes as unreachable
            await().atMost(TIMEOUT).until(() -> {
                Reach seen = reach(first, "/api/v1/reach");
                return !target(seen, 2).isWhole() && target(seen, 1).isWhole();
            });
            Reach reach = reach(first, "/api/v1/reach");
            assertThat(Objects.requireNonNull(target(reach, 2).server()).why())
                    .as("the timeout of the driver or of the agent, whichever expires first")
                    .containsPattern("(?i)connection attempt|no response within 3 s");
            assertThat(target(reach, 2).agent()).isEqualTo(Reach.Way.OPEN);
        } finally {
            second.server.resume();
        }
        assertAllReachable(first, 1);
    }

    private static void assertStoppedServerUnreachableButAgentReachable(TestCluster cluster, TestNode first) {
        cluster.decide(new Decision.Stop(cluster.id, cluster.version(), new Term(1), new NodeId(2)));
        cluster.await(2, beat -> beat.server().state() == ServerState.STOPPED);

        await().atMost(TIMEOUT).untilAsserted(() -> {
            Reach.Target second = target(reach(first, "/api/v1/reach"), 2);
            Reach.Way server = Objects.requireNonNull(second.server());
            assertThat(server.open()).isFalse();
            assertThat(server.why()).contains("refused").doesNotContain("\n");
            assertThat(second.agent()).isEqualTo(Reach.Way.OPEN);
        });
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                target(reach(first, "/api/v1/reach?of=3"), 2).isWhole())
                        .isFalse());
    }

    private static void assertStoppedAgentUnreachable(TestNode first, TestNode witness) {
        witness.killAgent();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                target(reach(first, "/api/v1/reach"), 3).agent().why())
                        .isEqualTo(witness.peerUrl() + ": connection refused"));
        await().atMost(TIMEOUT).untilAsserted(() -> {
            HttpResponse<String> relayed = first.get("/api/v1/reach?of=3");
            assertThat(relayed.statusCode()).isEqualTo(502);
            assertThat(relayed.body())
                    .contains("failed to get connectivity from the agent of node 3 at " + witness.peerUrl() + ": "
                            + "connection refused");
        });
    }

    private static long sessions(TestNode node) {
        return Long.parseLong(node.server.query("SELECT sum(sessions) FROM pg_stat_database"));
    }

    private static Reach reach(TestNode node, String path) {
        HttpResponse<String> response = node.get(path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(JsonCodec.read(response.body().getBytes(StandardCharsets.UTF_8), Reach.class))
                .isInstanceOf(JsonCodec.Known.class);
        return ((JsonCodec.Known<Reach>) JsonCodec.read(response.body().getBytes(StandardCharsets.UTF_8), Reach.class))
                .value();
    }

    private static Reach.Target target(Reach reach, int node) {
        return reach.targets().stream()
                .filter(target -> target.node().equals(new NodeId(node)))
                .findFirst()
                .orElseThrow();
    }
}
