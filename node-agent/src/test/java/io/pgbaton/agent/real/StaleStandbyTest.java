package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The lag in health checks and metrics, for standbys that do not stream from the primary.
@RealCluster
@Tag("agent")
class StaleStandbyTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> CHECKS = List.of("/replica", "/async", "/read-only", "/readiness");
    private static final int WRITTEN_BYTES = 5 << 20;

    /// Neither standby receives grant requests, as is the case five seconds after a standby stops streaming (rule
    /// M2).
    @Test
    void disconnectedStandbyAndItsFollowerFailLagChecks(TestCluster cluster) {
        cluster.unelectable.add(new NodeId(2));
        cluster.cascades.put(new NodeId(3), new NodeId(2));
        TestNode primary = cluster.primary(1);
        List<TestNode> standbys = List.of(cluster.standby(2), cluster.standby(3));
        standbys.getFirst().awaitValue("SELECT application_name FROM pg_stat_replication", "n3");
        standbys.forEach(standby -> awaitChecks(standby, "?lag=1MB", 200));

        primary.refuseStandbys();
        primary.server.execute("SELECT pg_logical_emit_message(true, 'test', repeat('x', " + WRITTEN_BYTES + "))");

        for (TestNode standby : standbys) {
            awaitChecks(standby, "?lag=1MB", 503);
            awaitChecks(standby, "?lag=1GB", 200);
            assertThat(metric(standby, "lag_bytes").orElseThrow()).isGreaterThan(WRITTEN_BYTES);
            assertThat(metric(standby, "lag_seconds")).isNotEqualTo(Optional.of(0.0));
        }
        Heartbeat.Replication reported = Objects.requireNonNull(
                cluster.await(2, beat -> !TestCluster.streams(beat)).server().replication());
        assertThat(reported.lagBytes()).isNull();
        assertThat(reported.lagMillis()).isNotEqualTo(Long.valueOf(0));
    }

    @Test
    void lastKnownPositionExpiresUnlessFailoverIsInProgress(TestCluster cluster) {
        TestNode primary = cluster.primary(1);
        TestNode standby = cluster.standby(2);
        cluster.awaitHeartbeats(2, 10);

        primary.killHost();
        cluster.await(2, beat -> !TestCluster.streams(beat));
        assertThat(standby.get("/replica?lag=1MB").statusCode()).isEqualTo(200);

        awaitChecks(standby, "?lag=1GB", 503);
        assertThat(metric(standby, "lag_bytes")).isEmpty();
        assertThat(standby.get("/replica").statusCode()).isEqualTo(200);

        cluster.openElection(false);
        awaitChecks(standby, "?lag=1MB", 200);
    }

    private static void awaitChecks(TestNode node, String query, int status) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(CHECKS)
                        .as("node %s with %s", node.id, query)
                        .extracting(path -> node.get(path + query).statusCode())
                        .containsOnly(status));
    }

    private static Optional<Double> metric(TestNode node, String name) {
        return node.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("pgbaton_agent_" + name + "{"))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst();
    }
}
