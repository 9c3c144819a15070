package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.WalEnd;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Failovers to a standby that has much WAL to replay or to fetch.
@RealCluster
@Tag("agent")
class ReplayBacklogTest {
    /// Rules F4a and F9. Replay takes one second for each of 12 segments, which exceeds `promote_check_timeout`.
    @Test
    void restartedStandbyPromisesItsWholeWalAndFinishesSlowReplay(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2, "promote_check_timeout = 8");
        Path gate = second.stateDirectory().resolve("gate");
        first.server.execute("CREATE TABLE paid (n int)");
        second.server.execute("SELECT pg_wal_replay_pause()");
        List<String> segments = new ArrayList<>();
        for (int segment = 0; segment < 13; segment++) {
            segments.add(first.server.query("SELECT pg_walfile_name(pg_switch_wal())"));
            first.server.execute("INSERT INTO paid SELECT generate_series(1, 100)");
        }
        Lsn end = Lsn.parse(first.server.query("SELECT pg_current_wal_flush_lsn()"));
        cluster.await(
                2,
                beat -> beat.server().wal() != null
                        && WalEnd.lowerBound(beat.server().wal(), null)
                                        .flushed()
                                        .compareTo(end)
                                >= 0);
        // an archive that is slow and has nothing; it holds replay at the third segment until the gate opens
        second.server.execute("ALTER SYSTEM SET restore_command = 'case %f in *.history) exit 1;; " + segments.get(2)
                + ") until [ -e " + gate + " ]; do sleep 0.1; done;; esac; sleep 1; false'");
        for (TestNode node : List.of(first, second)) {
            node.killHost();
        }
        Term term = cluster.openElection(true);
        second.startAgent();

        cluster.await(2, _ -> !cluster.promises(term).isEmpty());
        FreezeAnswer.Position promised =
                Objects.requireNonNull(cluster.promises(term).getFirst().position());
        assertThat(promised.replayed()).isLessThan(end);
        assertThat(promised.furthest()).isGreaterThanOrEqualTo(end);
        cluster.await(2, ReplayBacklogTest::reportsReplay);

        cluster.choose(2, null);
        TestDirectories.create(gate);
        cluster.await(2, beat -> beat.standing().term().equals(term) && reportsReplay(beat));
        cluster.awaitSteady(2, term);
        assertThat(second.server.query("SELECT count(*) FROM paid")).isEqualTo("1300");
        assertThat(cluster.events(2, EventKind.PROMOTE_ERROR)).isEmpty();
        cluster.await(2, beat -> beat.server().progress() == null);
    }

    @Test
    void restartedStandbyThatWaitsForWalReportsNoProgress(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        first.server.execute("CREATE TABLE paid AS SELECT generate_series(1, 10000)");
        second.awaitValue("SELECT count(*) FROM paid", "10000");
        List.of(second, first).forEach(TestNode::killHost);
        Term term = cluster.openElection(false);
        second.startAgent();
        second.awaitValue("SELECT pg_is_in_recovery()", "t");
        cluster.await(2, _ -> !cluster.promises(term).isEmpty());
        cluster.awaitHeartbeats(2, 8);

        for (int heartbeat = 0; heartbeat < 6; heartbeat++) {
            cluster.awaitHeartbeats(2, 1);
            assertThat(cluster.last(2).server().progress()).isNull();
        }
    }

    /// Rules F5a and F9.
    @Test
    void fetchesTailOfManyPartsAndAbandonsStalledPromotion(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2, "promote_check_timeout = 5");
        first.refuseStandbys();
        first.server.execute("CREATE TABLE bulk AS SELECT repeat('x', 1000) FROM generate_series(1, 40000)");
        cluster.crashPostmaster(first);
        cluster.freeze(true, 1);

        Signal.STOP.sendTo(second.server.processes().withTitle("startup"));
        cluster.choose(2, new Decision.Tail(first.id, first.peerUrl(), 30_000, true));
        assertThat(cluster.awaitEvent(2, EventKind.PROMOTE_ERROR).details()).contains("made no progress");

        cluster.freeze(second);
        cluster.promote(2, null);
        assertThat(second.server.query("SELECT count(*) FROM bulk")).isEqualTo("40000");

        // the release of a switchover includes the shutdown checkpoint, which no observation can have seen
        cluster.stopForSwitchover(1);
        Lsn checkpoint = new DataDirectory(second.server.dataDirectory())
                .control()
                .orElseThrow()
                .checkpoint();
        Heartbeat.Wal released = Objects.requireNonNull(cluster.last(2).server().wal());
        assertThat(Objects.requireNonNullElse(released.written(), released.replayed()))
                .isGreaterThan(checkpoint);
    }

    private static boolean reportsReplay(Heartbeat beat) {
        WorkProgress progress = beat.server().progress();
        return progress != null
                && progress.is(WorkProgress.Activity.REPLAY)
                && progress.totalBytes() > progress.doneBytes();
    }
}
