package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.NodeMode;
import io.pgbaton.agent.decide.StartRight;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import java.util.HashMap;
import java.util.Map;

/// Starts a detached server once after each boot, as [StartRight] allows (rule C3).
final class SimulatedDetachment {

    private static final long PATIENCE = 20_000_000_000L;

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final SimulatedPostgres server;
    private final NodeDisk disk;
    private final long startedAt;

    SimulatedDetachment(AgentEnvironment env, SimulatedAgent agent) {
        this.env = env;
        this.agent = agent;
        this.server = env.host().server();
        this.disk = env.host().disk();
        this.startedAt = agent.program().clock().nanos();
    }

    void maintain(Assignment assignment) {
        if (assignment.mode() != NodeMode.DETACHED || assignment.view().version() == 0) {
            return;
        }
        if (disk.startedInBoot != disk.bootCount) {
            start(assignment);
        } else if (disk.unconfirmed && server.isUp()) {
            StartRight right = server.inRecovery() ? right(assignment) : StartRight.STANDBY;
            disk.unconfirmed = right == StartRight.UNCONFIRMED;
            if (right == StartRight.WRITABLE) {
                server.promote(server.program().incarnation());
            }
        }
    }

    private void start(Assignment assignment) {
        if (!server.hasProcesses() && !server.files().signal) {
            StartRight right = right(assignment);
            if (right == StartRight.UNCONFIRMED && agent.program().clock().nanos() - startedAt < PATIENCE) {
                return;
            }
            disk.unconfirmed = right == StartRight.UNCONFIRMED;
            server.files().signal = right != StartRight.WRITABLE;
            server.files().upstream = null;
        }
        server.start();
        disk.startedInBoot = disk.bootCount;
    }

    private StartRight right(Assignment assignment) {
        Map<NodeId, StartRight.Peer> peers = new HashMap<>();
        for (ClusterView.Member member : assignment.view().servers()) {
            SimulatedAgent peer = env.world().peers().agent(member.node());
            String address = env.world().peers().address(member.node());
            if (peer != null
                    && peer.program().isRunning()
                    && env.world().network().carries(env.host().address(), address)
                    && env.world().network().carries(address, env.host().address())) {
                AgentReport report = peer.terms().report();
                peers.put(
                        member.node(), new StartRight.Peer(report != null && report.detached(), peer.lastHeartbeat()));
            }
        }
        StartRight right = StartRight.of(assignment, new Timeline(server.files().timeline), peers);
        return right == StartRight.UNCONFIRMED && env.world().mutations().has(Mutation.SILENCE_PERMITS_START)
                ? StartRight.WRITABLE
                : right;
    }
}
