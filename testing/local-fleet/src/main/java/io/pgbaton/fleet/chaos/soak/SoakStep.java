package io.pgbaton.fleet.chaos.soak;

import java.util.Locale;

/// One action of a round, and the time in milliseconds until the next one.
record SoakStep(SoakAction action, Target target, int millis) {

    /// A node, by its role at the start of the round.
    enum Target {
        PRIMARY,
        STANDBY_A,
        STANDBY_B,
        /// The node that acknowledged the latest write when the step runs.
        LATEST_PRIMARY,
        /// The action does not apply to one node.
        CLUSTER
    }

    @Override
    public String toString() {
        return (action + " " + target).toLowerCase(Locale.ROOT).replace('_', '-') + " (" + millis + " ms)";
    }
}
