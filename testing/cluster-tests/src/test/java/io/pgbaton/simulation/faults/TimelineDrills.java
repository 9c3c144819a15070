package io.pgbaton.simulation.faults;

import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.util.List;

/// Promotions that the failover service learns of late or never (rule R4).
final class TimelineDrills {

    private static final Duration LONG = Duration.ofMinutes(3);
    private static final Duration BELOW_LATENCY = Duration.ofNanos(100_000);

    private final SimulatedCluster cluster;
    private final Faults faults;

    TimelineDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.faults = new Faults(cluster, List.of());
    }

    /// The view records only the second of a node's two promotions. The node is lost before it reads that view, and
    /// must later rejoin without a clone.
    void promotedTwice() {
        SimulatedHost candidate = promoteUnreported();
        candidate.server().kill();
        cluster.run(Duration.ofSeconds(1));
        cluster.heal(candidate.node());
        long end = cluster.scheduler().now() + LONG.toNanos();
        while (!(cluster.view().phase() instanceof Phase.Steady)
                && cluster.scheduler().now() < end) {
            cluster.run(BELOW_LATENCY);
        }
        ClusterView.Reign second = cluster.view().reign();
        faults.cutFromKafka(candidate);
        candidate.agent().program().kill();
        cluster.run(Duration.ofSeconds(2));
        candidate.powerOff();
        cluster.run(Duration.ofSeconds(10));
        boolean inherited = candidate.node().equals(second.primary())
                && cluster.view().reign().opened().containsAll(second.opened());
        cluster.invariants().stepHook((node, step) -> {
            if (inherited && step instanceof ClusterView.Opened && node.equals(candidate.node())) {
                throw new Violation("R4: an ancestor of a shared timeline counts as a conflict");
            }
        });
        candidate.boot();
        cluster.heal(candidate.node());
        cluster.run(Duration.ofSeconds(5));
    }

    /// The candidate reaches Kafka again when the next election has opened.
    void promotionReportedLate() {
        SimulatedHost candidate = promoteUnreported();
        Term promoted = cluster.view().term();
        cluster.runUntil(_ -> cluster.view().phase() instanceof Phase.Freezing, LONG);
        cluster.heal(candidate.node());
        boolean stopped = cluster.reaches(_ -> !candidate.server().isWritable(), Duration.ofSeconds(10));
        if (!stopped
                && cluster.view().reign().opened().stream()
                        .noneMatch(opened -> opened.term().equals(promoted))) {
            throw new Violation("R4: the timeline is not recorded under the term of its promotion");
        }
    }

    private SimulatedHost promoteUnreported() {
        SimulatedHost former = cluster.host(cluster.primary());
        cluster.invariants().stepHook((node, step) -> {
            if (step instanceof PromotionStep.Call) {
                faults.cutFromKafka(cluster.host(node));
            }
        });
        former.server().kill();
        cluster.runUntil(_ -> cluster.host(cluster.primary()).server().isWritable(), LONG);
        cluster.invariants().stepHook((_, _) -> {});
        return cluster.host(cluster.primary());
    }
}
