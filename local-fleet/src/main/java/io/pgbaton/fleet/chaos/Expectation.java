package io.pgbaton.fleet.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The expected outcome of a scenario. A split-brain always fails it. `gap` is the maximum time without an
/// acknowledged write, and `recovery` is the maximum time from removing the fault until the cluster is healthy.
/// Both apply to an idle machine, and zero means no limit.
public record Expectation(Handovers handovers, Loss loss, Duration gap, Duration back) {

    /// How many times the primary role may move to another node.
    public enum Handovers {
        NONE(0, 0),
        ONE(1, 1),
        AT_MOST_ONE(0, 1),
        TWO(2, 2),
        ANY(0, Integer.MAX_VALUE);

        private final int least;
        private final int most;

        Handovers(int least, int most) {
            this.least = least;
            this.most = most;
        }

        boolean allows(int count) {
            return count >= least && count <= most;
        }
    }

    /// Which acknowledged rows may be lost.
    public enum Loss {
        NONE,
        /// Rows that no standby had received when the host failed.
        UNRECEIVED
    }

    public static Expectation noFailover(Duration gap) {
        return new Expectation(Handovers.NONE, Loss.NONE, gap, Duration.ZERO);
    }

    public static Expectation failover(Loss loss, Duration gap) {
        return new Expectation(Handovers.ONE, loss, gap, Duration.ZERO);
    }

    public static Expectation atMostOneFailover() {
        return new Expectation(Handovers.AT_MOST_ONE, Loss.UNRECEIVED, Duration.ZERO, Duration.ZERO);
    }

    public Expectation backWithin(Duration back) {
        return new Expectation(handovers, loss, gap, back);
    }

    /// Returns the failed checks. They do not depend on the machine's load.
    public List<String> broken(ClientImpact figures) {
        List<String> broken = new ArrayList<>();
        if (figures.conflicts() > 0) {
            broken.add(figures.conflicts() + " writes were accepted by a server after another one had begun to accept"
                    + " them: " + figures.tenures());
        }
        if (!handovers.allows(figures.handovers())) {
            broken.add("the primary changed " + figures.handovers() + " times, expected " + handovers + ": "
                    + figures.tenures());
        }
        if (loss == Loss.NONE && figures.lost() > 0) {
            broken.add(figures.lost() + " of " + figures.acknowledged() + " acknowledged rows were lost");
        }
        return broken;
    }

    /// Returns the missed time targets.
    public List<String> late(ClientImpact figures) {
        List<String> late = new ArrayList<>();
        if (!gap.isZero() && figures.gapMillis() > gap.toMillis()) {
            late.add("longest write gap " + figures.gapMillis() + " ms, expected at most " + gap.toMillis() + " ms");
        }
        if (!back.isZero() && figures.backMillis() > back.toMillis()) {
            late.add("recovery took " + figures.backMillis() + " ms, expected at most " + back.toMillis() + " ms");
        }
        return late;
    }
}
