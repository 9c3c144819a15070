package io.pgbaton.simulation.faults;

import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.postgres.Wal;
import java.time.Duration;
import java.util.List;

/// A switchover whose target accepts writes, but reports nothing until its lease has ended and the next election has
/// opened. That election must not discard its commits (rule E1).
public final class SilentSuccessor {

    private static final Duration BOUND = Duration.ofSeconds(60);

    private final SimulatedCluster cluster;
    private final SimulatedHost former;
    private final List<SimulatedHost> standbys;

    public SilentSuccessor(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.former = cluster.host(cluster.primary());
        this.standbys = cluster.hosts().stream().filter(host -> host != former).toList();
    }

    public void run() {
        if (standbys.isEmpty() || cluster.view().policy().commitsWaitFor().isPresent() || !promoteUnreported()) {
            return;
        }
        SimulatedHost successor = cluster.host(cluster.primary());
        successor.server().load(SimulationSettings.MAXIMUM_LAG / 10);
        Wal committed = successor.server().files().wal;
        cluster.runUntil(_ -> cluster.view().phase() instanceof Phase.Freezing, BOUND);
        cluster.run(Duration.ofNanos(cluster.chance().millis(200, 600)));
        cluster.heal(successor.node());
        cluster.runUntil(_ -> cluster.view().phase() instanceof Phase.Steady, BOUND);
        if (!cluster.host(cluster.primary()).server().files().wal.contains(committed)) {
            throw new Violation("E1: the election did not wait for the silent target of a switchover");
        }
    }

    /// Returns false if the switchover is refused or rolled back, which the features of the cluster can cause.
    private boolean promoteUnreported() {
        cluster.invariants().stepHook((node, step) -> {
            if (step instanceof PromotionStep.Call && !node.equals(former.node())) {
                cluster.isolate(node);
            }
        });
        cluster.submit(new Request.Switchover(
                cluster.chance().percent(70) ? cluster.chance().of(standbys).node() : null));
        boolean promoted = cluster.reaches(
                _ -> standbys.stream().anyMatch(host -> host.server().isWritable()), Duration.ofSeconds(20));
        cluster.invariants().stepHook((_, _) -> {});
        if (!promoted) {
            cluster.network().heal();
        }
        return promoted;
    }
}
