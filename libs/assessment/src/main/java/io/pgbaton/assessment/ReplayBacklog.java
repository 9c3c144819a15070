package io.pgbaton.assessment;

import io.pgbaton.contracts.report.FreezeAnswer;

/// How much received WAL a candidate must replay before it can be promoted, from least to most. It only breaks ties
/// between candidates with the same WAL, so it never causes the loss of a commit.
enum ReplayBacklog {
    /// Replay takes less time than an election.
    LITTLE,
    MUCH,
    /// Replay does not continue without intervention.
    BLOCKED;

    /// A typical server replays a few hundred megabytes per second.
    private static final long SMALL_BACKLOG_BYTES = 64L << 20;

    static ReplayBacklog of(Candidate candidate) {
        FreezeAnswer.Position position = candidate.position();
        if (position.leftToReplay() > 0 && position.replayBlockedBy() != null) {
            return BLOCKED;
        }
        return position.leftToReplay() > SMALL_BACKLOG_BYTES ? MUCH : LITTLE;
    }

    /// Returns text to append to a clause, or an empty string if the backlog is negligible.
    static String describe(Candidate candidate) {
        FreezeAnswer.Position position = candidate.position();
        return switch (of(candidate)) {
            case LITTLE -> "";
            case MUCH -> ": it has " + formatBytes(position.leftToReplay()) + " to replay";
            case BLOCKED ->
                ": it has " + formatBytes(position.leftToReplay()) + " to replay, and " + position.replayBlockedBy();
        };
    }

    private static String formatBytes(long bytes) {
        return bytes < 1 << 20 ? bytes + " bytes" : (bytes >> 20) + " MiB";
    }
}
