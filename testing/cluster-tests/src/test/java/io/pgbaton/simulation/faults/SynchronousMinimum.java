package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Puts a healthy cluster into strict mode with a minimum of one standby, as an adoption does (rule F5c).
public final class SynchronousMinimum {

    private static final Duration BOUND = Duration.ofSeconds(60);

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final int desired;

    public SynchronousMinimum(SimulatedCluster cluster, Faults faults) {
        this.cluster = cluster;
        this.faults = faults;
        this.desired = cluster.chance().of(List.of(2, 3));
    }

    /// Powers off all standbys in turn, and boots them again. Commits must continue while one is running.
    public void loseStandbys() {
        List<SimulatedHost> running = new ArrayList<>(cluster.hosts());
        running.remove(cluster.host(cluster.primary()));
        List<SimulatedHost> standbys = List.copyOf(running);
        enable();
        awaitCommits(running.size());
        cluster.invariants().strictModeBegan();
        while (!running.isEmpty()) {
            SimulatedHost lost = cluster.chance().of(running);
            running.remove(lost);
            lost.powerOff();
            if (running.isEmpty()) {
                cluster.run(BOUND);
            } else {
                awaitCommits(running.size());
            }
        }
        for (SimulatedHost standby : standbys) {
            standby.boot();
            running.add(standby);
            awaitCommits(running.size());
        }
    }

    private void enable() {
        OperationTask earlier = cluster.view().policy().managedState().task();
        if (earlier != null && earlier.stage() == OperationTask.Stage.FAILED) {
            // A failed operation reserves the cluster.
            cluster.submit(new Request.ControlOperation(earlier.operation(), OperationControl.Signal.CANCEL));
        }
        for (SimulatedHost host : cluster.hosts()) {
            host.disk().configure(100, "east");
            cluster.submit(new Request.TagNode(host.node(), Map.of("nosync", "false"), List.of()));
        }
        Map<String, String> policy = new HashMap<>(Map.of(
                "synchronous_mode", "strict",
                "synchronous_standbys", Integer.toString(desired),
                "synchronous_minimum", "1",
                "synchronous_zone_aware", "off",
                "synchronous_selection", cluster.chance().of(List.of("priority", "quorum"))));
        if (cluster.settings().mutations().contains(Mutation.MINIMUM_IGNORED)) {
            policy.remove("synchronous_minimum");
            policy.put(
                    "synchronous_standbys",
                    Integer.toString(Math.min(desired, cluster.hosts().size() - 1)));
        } else if (cluster.settings().mutations().contains(Mutation.MINIMUM_NOT_KEPT)) {
            policy.remove("synchronous_minimum");
            policy.put("synchronous_mode", "on");
        }
        cluster.run(Duration.ofSeconds(20));
        faults.setPolicy(policy);
        cluster.run(Duration.ofSeconds(5));
    }

    private void awaitCommits(int available) {
        int expected = Math.min(desired, available);
        boolean adopted = cluster.reaches(
                _ -> required() == expected
                        && cluster.host(cluster.primary()).disk().standing.view()
                                == cluster.view().version(),
                BOUND);
        long before = cluster.invariants().confirmations();
        if (!adopted || !cluster.reaches(_ -> cluster.invariants().confirmations() > before, BOUND)) {
            throw new Violation("F5c: with " + available + " standbys, commits wait for " + required() + " instead of "
                    + expected + ", or are blocked: " + cluster.condition());
        }
    }

    private int required() {
        return cluster.view()
                .policy()
                .commitsWaitFor()
                .map(ClusterPolicy.Synchronous::required)
                .orElse(0);
    }
}
