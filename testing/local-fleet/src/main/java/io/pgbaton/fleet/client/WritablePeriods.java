package io.pgbaton.fleet.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The periods during which each node accepted writes, ordered by their start.
public record WritablePeriods(List<WritablePeriod> inOrder) {

    private record Key(String node, int timeline) {}

    public WritablePeriods {
        inOrder = List.copyOf(inOrder);
    }

    public static WritablePeriods of(List<ProbeWrite> writes) {
        Map<Key, List<ProbeWrite>> byKey = new LinkedHashMap<>();
        List<ProbeWrite> sorted = new ArrayList<>(writes);
        sorted.sort((one, other) -> Long.signum(one.acknowledgedNanos() - other.acknowledgedNanos()));
        sorted.forEach(write -> byKey.computeIfAbsent(new Key(write.node(), write.timeline()), _ -> new ArrayList<>())
                .add(write));
        return new WritablePeriods(byKey.entrySet().stream()
                .map(entry ->
                        new WritablePeriod(entry.getKey().node(), entry.getKey().timeline(), entry.getValue()))
                .sorted(Comparator.comparingLong(WritablePeriod::confirmedSince))
                .toList());
    }

    /// Counts the writes that a server accepted after another server had started to accept writes. Each one proves
    /// a split-brain. A write sent before the other server's first acknowledgment proves nothing and is not
    /// counted.
    public long conflicts() {
        long conflicts = 0;
        for (int newer = 1; newer < inOrder.size(); newer++) {
            for (int older = 0; older < newer; older++) {
                conflicts += inOrder.get(older).acceptedAfter(inOrder.get(newer).confirmedSince());
            }
        }
        return conflicts;
    }

    /// Whether a write by a client that does not know timelines proves a split-brain. It does if `node` accepted it
    /// although, at `sentNanos`, the newest confirmed period belonged to another node. A write that may belong to a
    /// later period of `node`, not yet confirmed by a probe, is not a conflict.
    public boolean contradicts(String node, long sentNanos, long acknowledgedNanos) {
        WritablePeriod newest = null;
        for (WritablePeriod period : inOrder) {
            if (sentNanos - period.confirmedSince() > 0) {
                newest = period;
            }
        }
        return newest != null && !newest.node().equals(node) && !mayHaveStartedBy(node, newest, acknowledgedNanos);
    }

    /// Whether a later period of `node` may have started by `acknowledgedNanos`. Probes write every 50 ms, so a
    /// period is confirmed shortly after it starts.
    private boolean mayHaveStartedBy(String node, WritablePeriod after, long acknowledgedNanos) {
        return inOrder.stream()
                .skip(inOrder.indexOf(after) + 1L)
                .anyMatch(period -> period.node().equals(node) && after.acceptedAfter(acknowledgedNanos) == 0);
    }

    /// Returns how many times the primary role moved to another node.
    public int handovers() {
        int handovers = 0;
        for (int index = 1; index < inOrder.size(); index++) {
            if (!inOrder.get(index).node().equals(inOrder.get(index - 1).node())) {
                handovers++;
            }
        }
        return handovers;
    }

    /// Returns text such as `n1 on timeline 1, n2 on timeline 2`.
    @Override
    public String toString() {
        return String.join(
                ", ",
                inOrder.stream()
                        .map(period -> period.node() + " on timeline " + period.timeline())
                        .toList());
    }
}
