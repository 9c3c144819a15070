package io.pgbaton.agent.remedy;

/// The repairs attempted since this node last streamed. `rewound` is the cause of the last rewind, or empty.
/// `clones` includes failed base backups, because they also put load on the source.
public record TriedRemedies(String rewound, int clones) {

    public static final TriedRemedies NOTHING = new TriedRemedies("", 0);

    public boolean isNothing() {
        return equals(NOTHING);
    }

    /// Whether the node was rewound and has not streamed since.
    public boolean isRewound() {
        return !rewound.isEmpty();
    }

    public TriedRemedies rewindOf(StandbyDiagnosis finding) {
        return new TriedRemedies(finding.cause(), clones);
    }

    /// Counts a completed clone, which overwrites the result of a rewind.
    public TriedRemedies anotherClone() {
        return new TriedRemedies("", clones + 1);
    }

    /// Counts a clone that failed before replacing anything.
    public TriedRemedies brokenClone() {
        return new TriedRemedies(rewound, clones + 1);
    }
}
