package io.pgbaton.simulation;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.node.SimulatedAgent;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.runtime.Program;
import java.util.List;

/// One node's host, with a server, an agent, a guard, a disk and a clock. The service manager restarts the guard
/// and stops the server together with it.
public final class SimulatedHost {

    private final NodeId node;
    private final String address;
    private final Components components;
    private boolean powered = true;
    private boolean isSuspended;
    private boolean keptOff;

    public record Components(SimulatedPostgres server, SimulatedAgent agent, SimulatedGuard guard, NodeDisk disk) {}

    public SimulatedHost(NodeId node, String address, Components components) {
        this.node = node;
        this.address = address;
        this.components = components;
    }

    public NodeId node() {
        return node;
    }

    public String address() {
        return address;
    }

    public SimulatedPostgres server() {
        return components.server();
    }

    public SimulatedAgent agent() {
        return components.agent();
    }

    public SimulatedGuard guard() {
        return components.guard();
    }

    public NodeDisk disk() {
        return components.disk();
    }

    public boolean isPowered() {
        return powered;
    }

    public boolean isSuspended() {
        return isSuspended;
    }

    private List<Program> programs() {
        return List.of(
                components.server().program(),
                components.agent().program(),
                components.guard().program());
    }

    /// Starts the guard, which starts the agent, which starts the server.
    public void boot() {
        if (keptOff || components.guard().program().isAlive()) {
            return;
        }
        powered = true;
        components.disk().bootCount++;
        components.guard().start();
    }

    /// Simulates a power loss, which discards everything in memory.
    public void powerOff() {
        powered = false;
        programs().forEach(Program::kill);
        components.server().losePower();
    }

    /// Powers the host off until [#release], even if a fault ends that would boot it.
    public void keepOff() {
        keptOff = true;
        powerOff();
    }

    public void release() {
        keptOff = false;
        boot();
    }

    /// Kills the guard and the server with it. The service manager restarts the guard.
    public void killGuard() {
        components.guard().program().kill();
        components.server().kill();
        components.guard().start();
    }

    /// Suspends or resumes every process on this host.
    public void setSuspended(boolean suspended) {
        isSuspended = suspended;
        programs().forEach(program -> program.hostSuspended(suspended));
    }
}
