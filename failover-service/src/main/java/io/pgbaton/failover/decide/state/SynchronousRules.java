package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.id.ClusterId;
import java.util.Map;

/// The synchronous replication settings: a default rule and per-cluster overrides.
public record SynchronousRules(Rule defaultRule, Map<ClusterId, Rule> overrides) {

    public static final SynchronousRules OFF = new SynchronousRules(new Rule(Mode.OFF, 1), Map.of());

    public enum Mode {
        /// Not managed.
        OFF,
        /// Commits wait as long as a standby is available.
        ON,
        /// Commits wait even if no standby is available.
        STRICT
    }

    /// `standbys` is the number of standbys that must confirm a commit.
    public record Rule(Mode mode, int standbys) {
        public Rule {
            if (standbys < 1) {
                throw new IllegalArgumentException("synchronous-standbys is " + standbys + ": use 1 or more");
            }
        }
    }

    public SynchronousRules {
        overrides = Map.copyOf(overrides);
    }

    public Rule of(ClusterId cluster) {
        return overrides.getOrDefault(cluster, defaultRule);
    }
}
