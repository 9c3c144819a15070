package io.pgbaton.agent.real;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.Heartbeat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The steps of a failover or switchover that passes on the unarchived WAL, as the failover service does.
record PrimaryChanges(TestCluster cluster) {

    /// Kills the primary's server, and returns the backlog in the heartbeat that releases the term.
    @Nullable
    ArchiveBacklog crash(TestNode primary) {
        primary.server.killAll();
        return awaitRelease(primary);
    }

    /// Stops the primary for a switchover, and returns its backlog.
    @Nullable
    ArchiveBacklog stop(TestNode primary) {
        Term term = cluster.view().term();
        cluster.change(
                term.value(), primary.id.value(), new Phase.Stopping(new Phase.Switchover(new RequestId("s"), null)));
        cluster.decide(new Decision.Fence(cluster.id, cluster.version(), term, primary.id));
        return awaitRelease(primary);
    }

    private @Nullable ArchiveBacklog awaitRelease(TestNode primary) {
        Term term = cluster.view().term();
        Heartbeat release = cluster.await(
                primary.id.value(), beat -> beat.releases(term) && beat.server().wal() != null);
        return Objects.requireNonNull(release.server().wal()).unarchived();
    }

    /// Holds the election and promotes `successor`, with the WAL tail of `tailOf` when given.
    void promote(TestNode successor, @Nullable TestNode tailOf, @Nullable ArchiveBacklog backlog) {
        Term next = cluster.freeze(successor);
        Decision.Tail tail = tailOf == null ? null : new Decision.Tail(tailOf.id, tailOf.peerUrl(), 60_000, true);
        cluster.choose(successor.id.value(), tail, backlog);
        cluster.awaitSteady(successor.id.value(), next);
    }

    /// Waits until `standby` streams in the current term and has replayed all WAL of `primary`.
    void awaitCaughtUp(TestNode standby, TestNode primary) {
        Lsn end = Lsn.parse(primary.server.query("SELECT pg_current_wal_flush_lsn()"));
        cluster.await(standby.id.value(), beat -> {
            Heartbeat.Wal wal = beat.server().wal();
            Lsn replayed = wal == null ? null : wal.replayed();
            return TestCluster.streams(beat)
                    && beat.standing().term().equals(cluster.view().term())
                    && replayed != null
                    && replayed.compareTo(end) >= 0;
        });
    }

    /// Inserts a row into `t`, finishes the segment and returns its name.
    static String fillSegment(TestNode primary, int row) {
        primary.server.execute("INSERT INTO t VALUES (" + row + ")");
        return primary.server.query("SELECT pg_walfile_name(pg_switch_wal())");
    }
}
