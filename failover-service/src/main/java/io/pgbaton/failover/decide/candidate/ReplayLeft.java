package io.pgbaton.failover.decide.candidate;

import io.pgbaton.contracts.report.FreezeAnswer;

/// How much received WAL a candidate must replay before it can be promoted, from least to most. It only breaks ties
/// between candidates with the same WAL, so it never causes the loss of a commit.
enum ReplayLeft {
    /// Replay takes less time than an election.
    LITTLE,
    MUCH,
    /// Replay does not continue without intervention.
    BLOCKED;

    /// A typical server replays a few hundred megabytes per second.
    private static final long LITTLE_ENOUGH = 64L << 20;

    static ReplayLeft of(Candidate candidate) {
        FreezeAnswer.Position position = candidate.position();
        if (position.leftToReplay() > 0 && position.replayBlockedBy() != null) {
            return BLOCKED;
        }
        return position.leftToReplay() > LITTLE_ENOUGH ? MUCH : LITTLE;
    }

    /// Returns text to append to a clause, or an empty string if the backlog is negligible.
    static String words(Candidate candidate) {
        FreezeAnswer.Position position = candidate.position();
        return switch (of(candidate)) {
            case LITTLE -> "";
            case MUCH -> ": it has " + amount(position.leftToReplay()) + " to replay";
            case BLOCKED ->
                ": it has " + amount(position.leftToReplay()) + " to replay, and " + position.replayBlockedBy();
        };
    }

    private static String amount(long bytes) {
        return bytes < 1 << 20 ? bytes + " bytes" : (bytes >> 20) + " MiB";
    }
}
