package io.pgbaton.agent.decide;

/// The repairs attempted since this node last streamed. `rewound` is the cause of the last rewind, or empty.
/// `clones` includes failed base backups, because they also put load on the source.
public record RepairAttempts(String rewound, int clones) {

    public static final RepairAttempts NOTHING = new RepairAttempts("", 0);

    public boolean isNothing() {
        return equals(NOTHING);
    }

    /// Whether the node was rewound and has not streamed since.
    public boolean isRewound() {
        return !rewound.isEmpty();
    }

    public RepairAttempts withRewind(StandbyDiagnosis diagnosis) {
        return new RepairAttempts(diagnosis.cause(), clones);
    }

    /// Counts a completed clone, which overwrites the result of a rewind.
    public RepairAttempts withClone() {
        return new RepairAttempts("", clones + 1);
    }

    /// Counts a clone that failed before replacing anything.
    public RepairAttempts withFailedClone() {
        return new RepairAttempts(rewound, clones + 1);
    }
}
