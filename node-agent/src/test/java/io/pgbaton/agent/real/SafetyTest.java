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
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealKafka
@Tag("integration")
class SafetyTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void serverStartedManuallyWithoutAgentIsReadOnlyAndRejoins(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1);
            TestNode second = cluster.standby(2);
            first.killAgent();
            first.server.killAll();
            cluster.freeze(true, 1);
            cluster.promote(2, null);
            second.server.execute("CREATE TABLE after AS SELECT 1 AS n");

            first.server.start();
            assertThat(first.server.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
            first.startAgent();
            cluster.await(
                    1,
                    beat -> TestCluster.streams(beat) && beat.standing().term().value() == 2);
            await().atMost(TIMEOUT)
                    .until(() -> first.server
                            .query("SELECT count(*) FROM pg_class WHERE relname = 'after'")
                            .equals("1"));
        }
    }

    @Test
    void primaryWritesWhileAgentIsKilledOrStoppedAndIsFencedWhenReplaced(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, "lease = 20s");
            cluster.standby(2, "lease = 20s");
            first.server.execute("CREATE TABLE heard (n int)");
            assertThat(Files.exists(first.server.dataDirectory().resolve("standby.signal")))
                    .isTrue();
            // Rule F3: a standby that is in contact with the primary makes no promise.
            Term next = cluster.openElection(false);
            await().atMost(TIMEOUT).until(() -> !cluster.alive(next).isEmpty());
            assertThat(cluster.promises(next)).isEmpty();

            String killed = cluster.last(1).beat().boot();
            first.killAgent();
            first.server.execute("CREATE TABLE t (n int)");
            first.startAgent();
            // Rule L7: an agent that restarts within the lease resumes it.
            await().atMost(TIMEOUT).until(() -> first.log().contains("Resuming the lease of term 1"));
            cluster.await(
                    1,
                    beat -> !beat.beat().boot().equals(killed)
                            && beat.servesAs(Role.PRIMARY)
                            && beat.standing().term().value() == 1);
            // Rule V2: the first heartbeat renews the lease without waiting for SQL, and reports the correct role.
            assertThat(cluster.firstOfRun(1).servesAs(Role.PRIMARY)).isTrue();

            // Rule F8: another node is the primary, and this server is still writable.
            Signal.STOP.sendTo(first.agentPid());
            cluster.promoteWithoutFreeze(2);
            Signal.CONT.sendTo(first.agentPid());
            cluster.await(1, beat -> beat.releases(new Term(1)));
            cluster.await(
                    1,
                    beat -> TestCluster.streams(beat) && beat.standing().term().value() == 2);
            assertThat(cluster.events(1, EventKind.NODE_FENCED)).isNotEmpty();
        }
    }

    @Test
    void releasesTermWhenPrimaryWithMovedDirectoryExits(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1);
            long postmaster = first.postmasterPid();
            Path data = first.server.dataDirectory();
            Files.move(data, data.resolveSibling("aside"));
            // the server may have exited already at a checkpoint, which needs the old path
            ProcessHandle.of(postmaster).ifPresent(ProcessHandle::destroyForcibly);
            cluster.await(1, beat -> beat.releases(new Term(1)));
            cluster.await(1, beat -> beat.server().state() == ServerState.NO_DATA);
        }
    }

    @Test
    void killsHungPrimaryAndReleasesTerm(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, "hang_timeout = 1s");
            first.server.pause();
            cluster.await(1, beat -> beat.releases(new Term(1)));
            cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
            cluster.awaitEvent(1, EventKind.SERVER_DOWN);
        }
    }

    @Test
    void reportsUnresponsivePrimaryBeforeHangTimeout(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, "hang_timeout = 5min", "write_timeout = 5min");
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
            cluster.await(
                    1, beat -> beat.servesAs(Role.PRIMARY) && beat.server().unansweredMillis() == null);
        }
    }

    @Test
    void killsPrimaryWithStoppedPostmasterAndReleasesTerm(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, "hang_timeout = 1s");
            // open sessions keep responding
            Signal.STOP.sendTo(first.postmasterPid());
            cluster.await(1, beat -> beat.releases(new Term(1)));
            cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        }
    }

    @Test
    void switchoverStopsPrimaryCleanlyAndNeedsNoRewind(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1);
            cluster.standby(2);
            first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
            cluster.decide(new Decision.Fence(cluster.id, cluster.version(), new Term(1), first.id));
            cluster.await(1, beat -> beat.releases(new Term(1)));
            cluster.freeze(true, 1);
            cluster.promote(2, null);
            cluster.await(
                    1,
                    beat -> TestCluster.streams(beat) && beat.standing().term().value() == 2);
            assertThat(cluster.awaitEvent(1, EventKind.NODE_REJOIN).outcome().details())
                    .contains("no rewind");
        }
    }

    @Test
    void refusesForeignDataDirectoryWithoutChangingIt(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            cluster.primary(1);
            TestNode foreign = cluster.node(2);
            foreign.server.initdb();
            foreign.startAgent();
            cluster.awaitEvent(2, EventKind.AGENT_REFUSED);
            assertThat(cluster.last(2).server().state()).isEqualTo(ServerState.STOPPED);
            assertThat(Files.exists(foreign.server.dataDirectory().resolve("standby.signal")))
                    .isFalse();
        }
    }

    @Test
    void logsMalformedDecisionOnceAndContinues(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1);
            cluster.sendGarbage();
            cluster.standby(2);
            assertThat(first.log()).containsOnlyOnce("Ignored a malformed record at pgbaton.decisions-");
            assertThat(first.get("/primary").statusCode()).isEqualTo(200);
            assertThat(first.get("/replica").statusCode()).isEqualTo(503);
            assertThat(first.get("/wal?from=0/1").statusCode())
                    .as("WAL is served only on the peer port")
                    .isEqualTo(404);
            assertThat(first.get("/cluster").body()).contains("\"role\":\"leader\"");
            assertThat(first.get("/api/v1/node").body()).contains("\"heartbeat\"");
            assertThat(first.get("/metrics").body()).contains("pgbaton_agent_primary{cluster=\"" + cluster.id);
        }
    }
}
