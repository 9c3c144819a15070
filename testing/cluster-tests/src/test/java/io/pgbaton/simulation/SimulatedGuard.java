package io.pgbaton.simulation;

import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.runtime.Program;
import java.util.function.Consumer;

/// Simulates the guard (rules L3, L5). It kills a server whose lease deadline has passed or that left recovery
/// without a lease, records the fence, restores `standby.signal` and restarts the agent. Each check and each action
/// is a separate event.
public final class SimulatedGuard {

    private static final long POLL = 20_000_000L;
    private static final long MILLION = 1_000_000L;

    private final Program program;
    private final NodeDisk disk;
    private final SimulatedPostgres server;
    private final Program agent;
    private final Runnable startAgent;
    private final Consumer<Program> startKeeper;
    private final Mutations mutations;

    public SimulatedGuard(
            Program program, NodeDisk disk, SimulatedPostgres server, AgentProcess agent, Mutations mutations) {
        this.program = program;
        this.disk = disk;
        this.server = server;
        this.agent = agent.program();
        this.startAgent = agent.start();
        this.startKeeper = agent.startKeeper();
        this.mutations = mutations;
    }

    /// The agent that this guard supervises.
    public record AgentProcess(Program program, Runnable start, Consumer<Program> startKeeper) {}

    public void start() {
        program.start();
        startKeeper.accept(program);
        check();
    }

    public Program program() {
        return program;
    }

    private void check() {
        if (!mutations.has(Mutation.NO_GUARD) && !disk.detached) {
            enforce();
        }
        keepSignal();
        if (!agent.isAlive()) {
            program.then(this::restartAgent);
        }
        program.after(POLL, this::check);
    }

    private void restartAgent() {
        if (!agent.isAlive()) {
            startAgent.run();
        }
    }

    private void keepSignal() {
        if (!server.files().signal && !disk.detached && server.isOutOfRecovery()) {
            server.files().signal = !mutations.has(Mutation.NO_SIGNAL_AT_REST);
        }
    }

    private void enforce() {
        LeaseRecord lease = disk.lease;
        if (lease == null) {
            if (disk.armed && server.isOutOfRecovery()) {
                server.kill();
                server.files().signal = true;
            }
            return;
        }
        disk.armed = true;
        long now = (program.clock().nanos() + MILLION - 1) / MILLION;
        if (now >= disk.withRenewals(lease).until() - lease.killBefore()) {
            Term term = lease.term();
            server.kill();
            program.then(() -> mark(lease, term));
        }
    }

    private void mark(LeaseRecord lease, Term term) {
        if (server.hasProcesses()) {
            server.kill();
        }
        server.files().signal = true;
        if (disk.full) {
            return;
        }
        disk.fenced = Term.highest(disk.fenced, term);
        program.then(() -> remove(lease));
    }

    private void remove(LeaseRecord lease) {
        // keep a lease that was written in the meantime
        if (lease.equals(disk.lease)) {
            disk.lease = null;
        }
    }
}
