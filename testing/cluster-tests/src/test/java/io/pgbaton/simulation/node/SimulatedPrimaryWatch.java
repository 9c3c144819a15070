package io.pgbaton.simulation.node;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.simulation.faults.Mutation;
import org.jspecify.annotations.Nullable;

/// Probes the primary's agent for a heartbeat (rule F1a). Unlike a real voter, it forgets earlier responses, so it
/// reports a loss of contact sooner.
record SimulatedPrimaryWatch(NodeId self, AgentEnvironment.World world) {

    Heartbeat.@Nullable Sight sight(ClusterView view) {
        return view.primary()
                .filter(_ -> !world.mutations().has(Mutation.NO_PROBES))
                .map(primary -> new Heartbeat.Sight(primary, responds(primary) ? Long.valueOf(0) : null))
                .orElse(null);
    }

    private boolean responds(NodeId primary) {
        SimulatedAgent agent = world.peers().agent(primary);
        String here = world.peers().address(self);
        String there = world.peers().address(primary);
        return agent != null
                && agent.program().isRunning()
                && world.network().carries(here, there)
                && world.network().carries(there, here)
                && !world.mutations().has(Mutation.PROBES_FAIL);
    }
}
