package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.policy.PolicySetting;
import java.util.Locale;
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

    /// `standbys` is the number of standbys that must confirm a commit. With `zoneAware`, they must be outside the
    /// primary's location. Strict mode requires at most `strictMinimum` standbys while the others are unavailable.
    public record Rule(Mode mode, int standbys, boolean zoneAware, int strictMinimum) {
        public Rule {
            if (standbys < 1) {
                throw new IllegalArgumentException("synchronous-standbys is " + standbys + ": use 1 or more");
            }
        }

        public Rule(Mode mode, int standbys) {
            this(mode, standbys, false, Integer.MAX_VALUE);
        }

        public Rule with(PolicyOverrides policy) {
            return new Rule(
                    policy.get(PolicySetting.SYNCHRONOUS_MODE)
                            .map(word -> Mode.valueOf(word.toUpperCase(Locale.ROOT)))
                            .orElse(mode),
                    policy.get(PolicySetting.SYNCHRONOUS_STANDBYS)
                            .map(Integer::valueOf)
                            .orElse(standbys),
                    policy.get(PolicySetting.SYNCHRONOUS_ZONE_AWARE)
                            .filter("on"::equals)
                            .isPresent(),
                    policy.get(PolicySetting.SYNCHRONOUS_MINIMUM)
                            .map(Integer::valueOf)
                            .orElse(strictMinimum));
        }

        /// The number of standbys that commits wait for even if they are unavailable (rule F5c).
        public int minimum() {
            return mode == Mode.STRICT ? Math.min(standbys, strictMinimum) : 0;
        }

        /// Whether the location of `standby` lets it confirm the commits of `primary`.
        public boolean allows(ClusterView view, NodeId primary, NodeId standby) {
            return !standby.equals(primary)
                    && !(zoneAware
                            && view.locationOf(primary)
                                    .flatMap(own -> view.locationOf(standby).filter(own::equalsIgnoreCase))
                                    .isPresent());
        }
    }

    public SynchronousRules {
        overrides = Map.copyOf(overrides);
    }

    public Rule of(ClusterId cluster) {
        return overrides.getOrDefault(cluster, defaultRule);
    }
}
