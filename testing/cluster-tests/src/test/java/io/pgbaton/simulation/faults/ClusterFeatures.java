package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Turns on a random combination of the features that affect an election.
public final class ClusterFeatures {

    private static final Duration SETTLE = Duration.ofSeconds(20);

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final SeededRandom chance;

    public ClusterFeatures(SimulatedCluster cluster, Faults faults) {
        this.cluster = cluster;
        this.faults = faults;
        this.chance = cluster.chance();
    }

    /// The mode in effect, which differs from the requested one if the policy was refused.
    SynchronousRules.Mode mode() {
        return cluster.view()
                .policy()
                .overrides()
                .get(PolicySetting.SYNCHRONOUS_MODE)
                .map(name -> SynchronousRules.Mode.valueOf(name.toUpperCase(Locale.ROOT)))
                .orElse(cluster.settings().options().synchronous().defaultRule().mode());
    }

    public void shuffle() {
        for (SimulatedHost host : cluster.hosts()) {
            int priority = host.node().equals(cluster.primary()) ? 100 : chance.of(List.of(0, 100, 100, 100, 200));
            host.disk().configure(priority, chance.of(List.of("east", "west")));
            if (chance.percent(20)) {
                cluster.submit(new Request.TagNode(host.node(), Map.of("nosync", "true"), List.of()));
            }
        }
        if (chance.percent(70) && cluster.hosts().stream().noneMatch(host -> host.disk().earlierRelease)) {
            SynchronousRules.Mode mode = chance.of(List.of(SynchronousRules.Mode.values()));
            cluster.invariants().synchronousModeChanged(mode);
            faults.setPolicy(Map.of(
                    "synchronous_mode", mode.name().toLowerCase(Locale.ROOT),
                    "synchronous_zone_aware", chance.percent(20) ? "on" : "off",
                    "synchronous_selection", chance.percent(20) ? "priority" : "quorum"));
        }
        cluster.run(SETTLE);
        cluster.trace("features changed, synchronous mode " + mode());
        if (chance.percent(10)) {
            cluster.submit(new Request.DetachCluster());
            cluster.run(Duration.ofSeconds(5));
            cluster.submit(new Request.AttachCluster(null));
            cluster.run(SETTLE);
        }
    }

    /// Unregisters a standby, which must then leave the cluster unless the request is refused.
    void retire(SimulatedHost standby) {
        cluster.trace("operator unregisters " + standby.address());
        cluster.submit(new Request.UnregisterNode(standby.node(), false));
        cluster.run(SETTLE);
        ClusterView view = cluster.view();
        // strict mode keeps a standby in its set while no other can replace it
        if (mode() != SynchronousRules.Mode.STRICT
                && view.policy().standingOrders().unregistered().contains(standby.node())
                && view.member(standby.node()).isPresent()) {
            throw new Violation(
                    "M2: n" + standby.node() + " was unregistered, but stays a member: " + cluster.condition());
        }
    }
}
