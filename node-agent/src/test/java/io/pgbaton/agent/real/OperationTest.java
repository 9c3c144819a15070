package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Routine operations on one shared cluster. None may restart or fence the primary, or leak its password.
@RealCluster
@Tag("agent")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperationTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Term TERM = new Term(1);
    private static final String PASSWORD = "never-to-be-seen";

    /// The lease is long enough for an agent to restart on a busy machine.
    private static final String[] SETTINGS = {
        "conninfo = '@conninfo password=" + PASSWORD + "'", "lease = 30s", "hang_timeout = 5min", "write_timeout = 5min"
    };

    private final TestCluster cluster;
    private final TestNode first;
    private final TestNode second;
    private final String primaryStart;

    OperationTest(TestCluster cluster) {
        this.cluster = cluster;
        this.first = cluster.primary(1, SETTINGS);
        this.second = cluster.standby(2, SETTINGS);
        this.primaryStart = first.startTime();
    }

    @AfterEach
    void clusterIsHealthyAndPasswordIsSecret() {
        cluster.await(1, TestCluster::isObservedPrimary);
        cluster.awaitFollowing(2);
        assertThat(first.startTime()).isEqualTo(primaryStart);
        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
        assertThat(first.log() + second.log() + cluster.publishedText()).doesNotContain(PASSWORD);
        assertThat(first.get("/api/v1/node").body() + first.get("/patroni").body())
                .doesNotContain(PASSWORD);
    }

    @Test
    void refusesSecondAgent() {
        assertThat(first.runSecondAgent()).isNotZero();
        assertThat(first.log()).containsOnlyOnce("Another agent is already running for node 1 (pid ");
        assertThat(first.log()).doesNotContain("\tat ");
    }

    @Test
    void primarySurvivesKillOfItsAgent() {
        cluster.restartAgent(first);
        first.awaitLogged("Resuming the lease of term 1");
    }

    @Test
    void logsMalformedDecisionOnceAndIgnoresUnknownOne() {
        cluster.sendGarbage();
        cluster.sendUnknown();
        cluster.change(1, 1, new Phase.Steady());

        cluster.await(1, beat -> beat.standing().view() == cluster.version());
        assertThat(first.log())
                .containsOnlyOnce("Ignored a malformed record at pgbaton.decisions-")
                .contains("unknown type \"teleport\"");
    }

    @Test
    @Tag("features")
    void restartsStandbyOnceAndNeverPrimary() {
        String before = second.startTime();
        cluster.serve(second, ServiceAction.CHECKPOINT);
        cluster.serve(second, ServiceAction.RELOAD);
        cluster.serve(second, ServiceAction.RESTART);
        cluster.awaitEvent(2, EventKind.NODE_SERVICE, "server restarted");
        cluster.awaitFollowing(2);
        String restarted = second.startTime();
        assertThat(restarted).isNotEqualTo(before);

        cluster.restartAgent(second);
        cluster.awaitHeartbeats(2, 3);
        cluster.awaitFollowing(2);
        assertThat(second.startTime()).isEqualTo(restarted);

        cluster.serve(first, ServiceAction.RESTART);
        cluster.awaitEvent(
                1, EventKind.NODE_SERVICE, "the server was not restarted because it is not a running standby");
        assertThat(cluster.events(1, EventKind.NODE_SERVICE)).hasSize(1);
    }

    @Test
    void stoppedStandbyStaysDownUntilStarted() {
        int before = cluster.events(2, EventKind.NODE_SERVICE).size();
        cluster.decide(new Decision.Stop(cluster.id, cluster.version(), TERM, second.id));
        cluster.awaitEvent(2, EventKind.NODE_SERVICE, "server stopped until an operator starts it");

        cluster.restartAgent(second);
        cluster.awaitHeartbeats(2, 3);
        cluster.await(2, beat -> beat.server().state() == ServerState.STOPPED);

        cluster.decide(new Decision.Start(cluster.id, cluster.version(), TERM, second.id));
        cluster.awaitEvent(2, EventKind.NODE_SERVICE, "server started");
        assertThat(cluster.events(2, EventKind.NODE_SERVICE)).hasSize(before + 2);
    }

    /// Rule L4: a stop command is void once the failover service has published that the switchover was abandoned.
    @Test
    void switchoverAbandonedDuringCheckpointDoesNotStopPrimary() throws Exception {
        first.server.execute("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n");
        long checkpointer = first.pidOf("checkpointer");
        Signal.STOP.sendTo(checkpointer);
        try {
            cluster.change(1, 1, new Phase.Stopping(new Phase.Switchover(new RequestId("s"), null)));
            cluster.decide(new Decision.Fence(cluster.id, cluster.version(), TERM, first.id));
            first.awaitValue("SELECT count(*) FROM pg_stat_activity WHERE query = 'CHECKPOINT'", "1");
            cluster.change(1, 1, new Phase.Steady());
            // the checkpoint must not end before the agent has read the new view
            LeaseFile state = new LeaseFile(first.stateDirectory());
            await().atMost(TIMEOUT)
                    .until(() -> state.storedView().map(ClusterView::version).orElse(0L) == cluster.version());
        } finally {
            Signal.CONT.sendTo(checkpointer);
        }
        first.awaitLogged("Not stopping PostgreSQL");
        cluster.await(1, beat -> beat.standing().view() == cluster.version());
        assertThat(cluster.last(1).servesAs(Role.PRIMARY)).isTrue();
    }

    @Test
    void reportsUnresponsivePrimaryBeforeHangTimeout() {
        first.server.pause();
        try {
            cluster.await(
                    1,
                    beat -> beat.servesAs(Role.PRIMARY)
                            && beat.server().unansweredMillis() != null
                            && beat.server().unansweredMillis() > 2_000);
        } finally {
            first.server.resume();
        }
        cluster.await(1, beat -> beat.servesAs(Role.PRIMARY) && beat.server().unansweredMillis() == null);
    }

    @Test
    @Tag("features")
    void servesHealthChecksAndMetrics() {
        assertThat(first.get("/primary").statusCode()).isEqualTo(200);
        assertThat(first.get("/replica").statusCode()).isEqualTo(503);
        assertThat(first.get("/wal?from=0/1").statusCode())
                .as("WAL is served only on the peer port")
                .isEqualTo(404);
        assertThat(first.get("/cluster").body()).contains("\"role\":\"leader\"");
        assertThat(first.get("/api/v1/node").body()).contains("\"heartbeat\"");
        assertThat(first.get("/metrics").body()).contains("pgbaton_agent_primary{cluster=\"" + cluster.id);
    }

    @Test
    void followsRestoreCommandInPostgresqlConf() throws IOException {
        Path conf = first.server.dataDirectory().resolve("postgresql.conf");
        String original = Files.readString(conf);
        for (String command : List.of("cp /first/%f %p", "cp \"/it's second/%f\" %p", "")) {
            Files.writeString(conf, original + "\nrestore_command = '" + command.replace("'", "''") + "'\n");
            first.server.execute("SELECT pg_reload_conf()");
            String expected =
                    command.isEmpty() ? "" : "case %f in *.history) exit 1;; esac; : from postgresql.conf; " + command;
            await().atMost(TIMEOUT).until(() -> first.server.query("SHOW restore_command"), expected::equals);
        }
        assertThat(first.server.dataDirectory().resolve("postgresql.auto.conf"))
                .content()
                .doesNotContain("restore_command");
    }
}
