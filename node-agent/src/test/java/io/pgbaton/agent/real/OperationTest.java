package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealKafka
@Tag("integration")
class OperationTest {

    private static final String PASSWORD = "never-to-be-seen";

    @Test
    void routineOperationsDisturbNoServerAndLeakNoPassword(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            String withPassword = "conninfo = '@conninfo password=" + PASSWORD + "'";
            // long enough for an agent to restart on a busy machine
            TestNode first = cluster.primary(1, withPassword, "lease = 30s");
            TestNode second = cluster.standby(2, withPassword, "lease = 30s");

            assertSecondAgentIsRefused(first);
            assertAgentKillDoesNotAffectServer(cluster, first);
            assertUnknownDecisionsAreIgnored(cluster, first);
            assertStandbyStaysStoppedAfterAgentRestart(cluster, second);

            assertThat(first.log() + second.log() + cluster.publishedText()).doesNotContain(PASSWORD);
            assertThat(first.get("/api/v1/node").body() + first.get("/patroni").body())
                    .doesNotContain(PASSWORD);
        }
    }

    private static void assertSecondAgentIsRefused(TestNode node) {
        assertThat(node.runSecondAgent()).isNotZero();
        assertThat(node.log()).containsOnlyOnce("Another agent is already running for node 1 (pid ");
        assertThat(node.log()).doesNotContain("\tat ");
    }

    private static void assertAgentKillDoesNotAffectServer(TestCluster cluster, TestNode node) {
        String started = node.server.query("SELECT pg_postmaster_start_time()");
        String boot = cluster.last(1).beat().boot();
        node.killAgent();
        node.startAgent();
        cluster.await(
                1, beat -> beat.servesAs(Role.PRIMARY) && !beat.beat().boot().equals(boot));
        assertThat(node.server.query("SELECT pg_postmaster_start_time()")).isEqualTo(started);
        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
    }

    private static void assertUnknownDecisionsAreIgnored(TestCluster cluster, TestNode node) {
        cluster.sendUnknown();
        await().atMost(Duration.ofSeconds(30)).until(() -> node.log().contains("unknown type \"teleport\""));
        cluster.await(1, beat -> beat.servesAs(Role.PRIMARY));
    }

    private static void assertStandbyStaysStoppedAfterAgentRestart(TestCluster cluster, TestNode node) {
        cluster.decide(new Decision.Stop(cluster.id, cluster.version(), new Term(1), node.id));
        cluster.await(2, beat -> beat.server().state() == ServerState.STOPPED);
        String boot = cluster.last(2).beat().boot();
        node.killAgent();
        node.startAgent();
        cluster.await(
                2, beat -> !beat.beat().boot().equals(boot) && beat.server().state() == ServerState.STOPPED);
        cluster.decide(new Decision.Start(cluster.id, cluster.version(), new Term(1), node.id));
        cluster.await(2, TestCluster::streams);
    }
}
