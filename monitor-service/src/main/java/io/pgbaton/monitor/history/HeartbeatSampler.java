package io.pgbaton.monitor.history;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.history.table.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts heartbeats to lag samples. A standby's sample needs the primary's WAL position, so the latest one is
/// kept for each cluster. It performs no I/O and must be called by one thread in topic order.
public final class HeartbeatSampler {

    private static final Duration MAX_LAG = Duration.ofDays(36_500);

    private final Map<ClusterId, PrimaryPosition> clusters = new HashMap<>();

    /// The position is a mutable primitive to avoid an allocation per heartbeat.
    private static final class PrimaryPosition {
        private Term term = Term.NONE;
        private @Nullable NodeId primary;
        private long written;
    }

    /// Returns the sample for a standby's heartbeat. `at` is the broker's timestamp, which is stable when the
    /// record is read again.
    public Optional<Sample> sample(Heartbeat heartbeat, Instant at) {
        PrimaryPosition known = clusters.computeIfAbsent(heartbeat.cluster(), _ -> new PrimaryPosition());
        if (heartbeat.servesAs(Role.PRIMARY)) {
            recordPrimary(known, heartbeat);
            return Optional.empty();
        }
        if (!heartbeat.servesAs(Role.STANDBY) || heartbeat.server().wal() == null) {
            return Optional.empty();
        }
        return standby(known, heartbeat, heartbeat.server().wal(), at);
    }

    private static void recordPrimary(PrimaryPosition known, Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        Term term = heartbeat.standing().term();
        if (wal != null && wal.written() != null && term.isAtLeast(known.term)) {
            if (!term.equals(known.term) || !heartbeat.node().equals(known.primary)) {
                known.term = term;
                known.primary = heartbeat.node();
            }
            known.written = wal.written().bytes();
        }
    }

    private static Optional<Sample> standby(PrimaryPosition known, Heartbeat heartbeat, Heartbeat.Wal wal, Instant at) {
        NodeId primary = known.primary == null ? upstream(heartbeat) : known.primary;
        Lsn primaryAt = known.primary == null ? primaryPositionFromLag(heartbeat, wal) : new Lsn(known.written);
        if (primary == null || primaryAt == null) {
            return Optional.empty();
        }
        Sample.Progress progress =
                new Sample.Progress(primaryAt, received(wal), wal.replayed(), applied(heartbeat, at));
        return Optional.of(new Sample(heartbeat.cluster(), primary, heartbeat.node(), at, progress));
    }

    private static @Nullable NodeId upstream(Heartbeat heartbeat) {
        Heartbeat.Replication replication = heartbeat.server().replication();
        return replication == null ? null : replication.upstream();
    }

    /// Derives the upstream's position from the standby's reported lag, for use before the primary's first
    /// heartbeat.
    private static @Nullable Lsn primaryPositionFromLag(Heartbeat heartbeat, Heartbeat.Wal wal) {
        Heartbeat.Replication replication = heartbeat.server().replication();
        if (replication == null || replication.lagBytes() == null || wal.replayed() == null) {
            return null;
        }
        return new Lsn(wal.replayed().bytes() + replication.lagBytes());
    }

    /// After a restart, PostgreSQL reports the start of the segment as the received position, which may be behind
    /// the replayed position.
    private static @Nullable Lsn received(Heartbeat.Wal wal) {
        if (wal.received() == null || wal.replayed() == null) {
            return wal.received() == null ? wal.replayed() : wal.received();
        }
        return Lsn.furthest(wal.received(), wal.replayed());
    }

    /// Returns the time of the last replayed commit, or null if the lag is unknown or out of range.
    private static @Nullable Instant applied(Heartbeat heartbeat, Instant at) {
        Heartbeat.Replication replication = heartbeat.server().replication();
        Long lag = replication == null ? null : replication.lagMillis();
        return lag == null || lag < 0 || lag > MAX_LAG.toMillis() ? null : at.minusMillis(lag);
    }
}
