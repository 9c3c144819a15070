package io.pgbaton.simulation.server;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.time.Chance;
import io.pgbaton.simulation.time.Program;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Simulates one server's `synchronous_standby_names`. Confirmations and waiting commits are held in memory and are
/// lost when the server stops.
public final class WaitingCommits {

    private static final ClusterPolicy.Synchronous NOBODY = new ClusterPolicy.Synchronous(0, java.util.List.of());

    private final NodeId node;
    private final DataFiles files;
    private final Program program;
    private final Chance chance;
    private final SimulatedPostgres.Happenings happenings;
    private final Map<NodeId, Wal> confirmed = new HashMap<>();
    private final Deque<Wal> waiting = new ArrayDeque<>();
    private ClusterPolicy.Synchronous inForce = NOBODY;

    WaitingCommits(
            NodeId node, DataFiles files, Program program, Chance chance, SimulatedPostgres.Happenings happenings) {
        this.node = node;
        this.files = files;
        this.program = program;
        this.chance = chance;
        this.happenings = happenings;
    }

    /// Runs when the server starts.
    void begin() {
        confirmed.clear();
        waiting.clear();
        inForce = files.commitsWaitFor == null ? NOBODY : files.commitsWaitFor;
    }

    /// Sets `synchronous_standby_names` and reloads. The setting takes effect after a short delay.
    public void waitFor(ClusterPolicy.Synchronous wanted) {
        files.commitsWaitFor = wanted;
        program.after(chance.millis(1, 300), () -> {
            if (wanted.equals(files.commitsWaitFor)) {
                inForce = wanted;
                release();
            }
        });
    }

    public boolean heeds(ClusterPolicy.Synchronous wanted) {
        return inForce.equals(wanted);
    }

    void add(Wal commit) {
        waiting.add(commit);
        release();
    }

    /// Records a standby's flush position.
    void confirmed(NodeId standby, Wal log) {
        confirmed.put(standby, log);
        release();
    }

    /// Returns how many standbys of `set` are known to have all WAL up to `position`.
    public long have(ClusterPolicy.Synchronous set, Wal position) {
        return set.standbys().stream()
                .filter(standby ->
                        confirmed.containsKey(standby) && confirmed.get(standby).contains(position))
                .count();
    }

    private void release() {
        while (!waiting.isEmpty() && have(inForce, waiting.peek()) >= inForce.required()) {
            happenings.committed(node, waiting.remove(), inForce.required() > 0);
        }
    }
}
