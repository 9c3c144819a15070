package io.pgbaton.fleet.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The expected outcome of a scenario. A split-brain always fails it. `gap` is the maximum time without an
/// acknowledged write, and `recovery` is the maximum time from removing the fault until the cluster is healthy.
/// Both apply to an idle machine, and zero means no limit.
public record Expectation(Handovers handovers, Loss loss, Duration gap, Duration back) {

    /// Clients notice nothing, and the primary's PostgreSQL is not restarted.
    public static final Expectation UNDISTURBED = noFailover(Duration.ofMillis(500));

    /// Clients may have to wait, but the primary's PostgreSQL is not restarted.
    public static final Expectation DELAYED = noFailover(Duration.ofSeconds(20));

    /// How many times the primary role may move to another node.
    public enum Handovers {
        NONE(0, 0),
        /// A switchover stopped the primary, and then returned the role to it.
        ROLLED_BACK(0, 0),
        ONE(1, 1),
        AT_MOST_ONE(0, 1),
        TWO(2, 2),
        ANY(0, Integer.MAX_VALUE);

        private final int min;
        private final int max;

        Handovers(int min, int max) {
            this.min = min;
            this.max = max;
        }

        boolean allows(int count) {
            return count >= min && count <= max;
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

    public static Expectation anyPrimary(Loss loss) {
        return new Expectation(Handovers.ANY, loss, Duration.ZERO, Duration.ZERO);
    }

    public Expectation recoversWithin(Duration recovery) {
        return new Expectation(handovers, loss, gap, recovery);
    }

    Expectation withoutHandover() {
        return handovers == Handovers.NONE ? this : new Expectation(Handovers.ROLLED_BACK, loss, gap, back);
    }

    /// Returns the failed checks. They do not depend on the machine's load.
    public List<String> broken(ClientImpact impact) {
        List<String> broken = new ArrayList<>();
        if (impact.conflicts() > 0) {
            broken.add(impact.conflicts() + " writes were accepted by a server after another one had begun to accept"
                    + " them: " + impact.tenures());
        }
        if (!handovers.allows(impact.handovers())) {
            broken.add("the primary changed " + impact.handovers() + " times, expected " + handovers + ": "
                    + impact.tenures());
        }
        if (loss == Loss.NONE && impact.lost() > 0) {
            broken.add(impact.lost() + " of " + impact.acknowledged() + " acknowledged rows were lost");
        }
        return broken;
    }

    /// Returns the missed time targets.
    public List<String> late(ClientImpact impact) {
        List<String> late = new ArrayList<>();
        if (!gap.isZero() && impact.gapMillis() > gap.toMillis()) {
            late.add("longest write gap " + impact.gapMillis() + " ms, expected at most " + gap.toMillis() + " ms");
        }
        if (!back.isZero() && impact.backMillis() > back.toMillis()) {
            late.add("recovery took " + impact.backMillis() + " ms, expected at most " + back.toMillis() + " ms");
        }
        return late;
    }
}
