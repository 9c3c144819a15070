package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.RetentionRules;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Holds the temporary slot that retains WAL for other nodes, as [RetentionRules] decides (rule R3).
final class SimulatedRetention {

    private static final long FREE_DISK_BYTES = 40 * SimulationSettings.MAXIMUM_LAG;
    private static final long BUSY_BYTES = SimulationSettings.MAXIMUM_LAG / 2;

    private final AgentEnvironment env;
    private final SimulatedPostgres server;
    private final long positionAtStart;

    /// The slot of the previous agent process has ended with its session.
    SimulatedRetention(AgentEnvironment env) {
        this.env = env;
        this.server = env.host().server();
        this.positionAtStart = server.files().flushed();
        server.moveSlot(null);
    }

    void maintain(ClusterView view) {
        if (!server.isUp()
                || !server.program().isRunning()
                || env.world().mutations().has(Mutation.NO_RETENTION)) {
            return;
        }
        NodeId self = env.self().node();
        Map<String, Lsn> flushed = connectedStandbys(view);
        List<String> attached =
                flushed.keySet().stream().map(name -> name + ":streaming").toList();
        Lsn end = new Lsn(server.applied());
        if (!RetentionRules.isNeeded(view, self, attached, end.bytes() - positionAtStart >= BUSY_BYTES)) {
            server.moveSlot(null);
            return;
        }
        Lsn from = server.reserveSlot();
        long retained = end.bytesAheadOf(from);
        long limit = RetentionRules.limit(retained, FREE_DISK_BYTES - retained, -1);
        List<String> downstream =
                RetentionRules.isCandidate(view, self) ? List.of() : RetentionRules.downstream(view, self);
        server.moveSlot(RetentionRules.advance(from, end, limit, downstream, flushed));
    }

    private Map<String, Lsn> connectedStandbys(ClusterView view) {
        Map<String, Lsn> flushed = new HashMap<>();
        for (ClusterView.Member member : view.members()) {
            SimulatedPostgres standby = env.world().peers().server(member.node());
            if (standby != null && server.node().equals(standby.receiver().from())) {
                flushed.put(member.profile().name(), new Lsn(standby.files().flushed()));
            }
        }
        return flushed;
    }
}
