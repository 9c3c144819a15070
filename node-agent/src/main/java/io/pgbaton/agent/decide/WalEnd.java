package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Determines the position with which a standby responds to an election (rule F4a).
///
/// PostgreSQL forgets its received position at a restart, and accepts connections long before it has replayed its
/// own `pg_wal`. Until then, only the files show which commits the standby has confirmed.
public final class WalEnd {
    private WalEnd() {}

    /// Returns the end of the local WAL, or empty if it is unknown.
    ///
    /// @param inFiles the end of the last complete record in `pg_wal`, or empty if the files could not be read
    public static Optional<FreezeAnswer.Position> of(
            Heartbeat.Wal wal, @Nullable String replayBlockedBy, Optional<Lsn> inFiles) {
        FreezeAnswer.Position reported = lowerBound(wal, replayBlockedBy);
        if (inFiles.isEmpty()) {
            // A WAL receiver starts only after the server has replayed all local WAL.
            return wal.received() == null ? Optional.empty() : Optional.of(reported);
        }
        Lsn end = Lsn.furthest(reported.furthest(), inFiles.get());
        return Optional.of(new FreezeAnswer.Position(wal.timeline(), end, reported.replayed(), replayBlockedBy));
    }

    /// Returns the position that the server itself reports. The files may contain more WAL.
    public static FreezeAnswer.Position lowerBound(Heartbeat.Wal wal, @Nullable String replayBlockedBy) {
        Lsn replayed = Objects.requireNonNullElse(wal.replayed(), new Lsn(0));
        Lsn flushed = Objects.requireNonNullElse(wal.received(), replayed);
        return new FreezeAnswer.Position(wal.timeline(), flushed, replayed, replayBlockedBy);
    }
}
