package io.pgbaton.simulation.node;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.UnaryOperator;

/// The agent's durable promises. Each change is written to disk before it becomes visible. Changes are serialized,
/// and the process may die during a write.
final class AgentPromises {

    private final NodeDisk disk;
    private final Program program;
    private final SeededRandom chance;
    private final Deque<Change> waiting = new ArrayDeque<>();
    private NodeState state;
    private boolean writing;

    private record Change(UnaryOperator<NodeState> update, Runnable done) {}

    AgentPromises(NodeDisk disk, Program program, SeededRandom chance) {
        this.disk = disk;
        this.program = program;
        this.chance = chance;
        this.state = disk.read();
    }

    NodeState state() {
        return state;
    }

    /// Adopts a fence that the guard recorded for this node (rule L3).
    void applyGuardFence() {
        if (disk.fenced.isAbove(state.fenced())) {
            change(known -> known.fence(disk.fenced), () -> {});
        }
    }

    void change(UnaryOperator<NodeState> update, Runnable done) {
        waiting.add(new Change(update, done));
        if (!writing) {
            next();
        }
    }

    private void next() {
        if (waiting.isEmpty()) {
            writing = false;
            return;
        }
        writing = true;
        Change change = waiting.remove();
        NodeState changed = change.update().apply(state());
        if (changed.equals(state)) {
            change.done().run();
            next();
            return;
        }
        program.after(chance.between(disk.writeLatency / 2, disk.writeLatency), () -> {
            if (disk.full) {
                // an agent that cannot persist a promise exits
                program.kill();
                return;
            }
            disk.standing = changed;
            program.then(() -> {
                state = changed;
                change.done().run();
                next();
            });
        });
    }
}
