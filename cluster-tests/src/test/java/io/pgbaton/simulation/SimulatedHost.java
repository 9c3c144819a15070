package io.pgbaton.simulation;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.node.SimulatedAgent;
import io.pgbaton.simulation.server.SimulatedPostgres;
import io.pgbaton.simulation.time.Program;
import java.util.List;

/// One node's host, with a server, an agent, a guard, a disk and a clock. The service manager restarts the guard
/// and stops the server together with it.
public final class SimulatedHost {

    private final NodeId node;
    private final String place;
    private final Parts parts;
    private boolean powered = true;
    private boolean stands;

    public record Parts(SimulatedPostgres server, SimulatedAgent agent, SimulatedGuard guard, NodeDisk disk) {}

    public SimulatedHost(NodeId node, String place, Parts parts) {
        this.node = node;
        this.place = place;
        this.parts = parts;
    }

    public NodeId node() {
        return node;
    }

    public String place() {
        return place;
    }

    public SimulatedPostgres server() {
        return parts.server();
    }

    public SimulatedAgent agent() {
        return parts.agent();
    }

    public SimulatedGuard guard() {
        return parts.guard();
    }

    public NodeDisk disk() {
        return parts.disk();
    }

    public boolean isPowered() {
        return powered;
    }

    public boolean stands() {
        return stands;
    }

    private List<Program> programs() {
        return List.of(
                parts.server().program(), parts.agent().program(), parts.guard().program());
    }

    /// Starts the guard, which starts the agent, which starts the server.
    public void boot() {
        powered = true;
        parts.disk().booted++;
        parts.guard().start();
    }

    /// Simulates a power loss, which discards everything in memory.
    public void powerOff() {
        powered = false;
        programs().forEach(Program::kill);
        parts.server().kill();
    }

    /// Kills the guard and the server with it. The service manager restarts the guard.
    public void killGuard() {
        parts.guard().program().kill();
        parts.server().kill();
        parts.guard().start();
    }

    /// Suspends or resumes every process on this host.
    public void stand(boolean still) {
        stands = still;
        programs().forEach(program -> program.hostStands(still));
    }
}
