package io.pgbaton.simulation.postgres;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Simulates one server's `synchronous_standby_names`. Confirmations and waiting commits are held in memory and are
/// lost when the server stops.
public final class WaitingCommits {

    private static final ClusterPolicy.Synchronous NONE = new ClusterPolicy.Synchronous(0, java.util.List.of());

    private final NodeId node;
    private final DataFiles files;
    private final Program program;
    private final SeededRandom chance;
    private final SimulatedPostgres.Listener listener;
    private final Map<NodeId, Wal> confirmed = new HashMap<>();
    private final Map<NodeId, Wal> confirmedByOutsider = new HashMap<>();
    private final Deque<Wal> waiting = new ArrayDeque<>();
    private ClusterPolicy.Synchronous active = NONE;

    WaitingCommits(
            NodeId node, DataFiles files, Program program, SeededRandom chance, SimulatedPostgres.Listener listener) {
        this.node = node;
        this.files = files;
        this.program = program;
        this.chance = chance;
        this.listener = listener;
    }

    /// Runs when the server starts.
    void begin() {
        confirmed.clear();
        confirmedByOutsider.clear();
        waiting.clear();
        active = files.commitsWaitFor == null ? NONE : files.commitsWaitFor;
    }

    /// Sets `synchronous_standby_names` and reloads. The setting takes effect after a short delay.
    public void waitFor(ClusterPolicy.Synchronous wanted) {
        files.commitsWaitFor = wanted;
        program.after(chance.millis(1, 300), () -> {
            if (wanted.equals(files.commitsWaitFor)) {
                active = wanted;
                release();
            }
        });
    }

    public boolean uses(ClusterPolicy.Synchronous wanted) {
        return active.equals(wanted);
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

    /// Records the flush position of another replication client that uses the name of `standby`.
    public void confirmedInNameOf(NodeId standby, Wal log) {
        confirmedByOutsider.put(standby, log);
        release();
    }

    /// Returns how many standbys of `set` are known to have all WAL up to `position`.
    public long countHaving(ClusterPolicy.Synchronous set, Wal position) {
        return set.standbys().stream()
                .mapToInt(standby ->
                        count(confirmed.get(standby), position) + count(confirmedByOutsider.get(standby), position))
                .sum();
    }

    private static int count(@Nullable Wal flushed, Wal position) {
        return flushed != null && flushed.contains(position) ? 1 : 0;
    }

    private void release() {
        while (!waiting.isEmpty() && countHaving(active, waiting.peek()) >= active.required()) {
            listener.committed(node, waiting.remove(), active.required() > 0);
        }
    }
}
