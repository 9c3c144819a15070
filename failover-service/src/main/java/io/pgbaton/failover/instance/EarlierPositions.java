package io.pgbaton.failover.instance;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.run.Inbound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Keeps each agent's last WAL position from before a takeover (rule O1). Applying all 20 seconds of heartbeats
/// to the cluster states would give the same result and delay the takeover.
final class EarlierPositions {

    private final Map<Integer, SequencedMap<Sender, Heartbeat>> byPartition = new HashMap<>();

    /// Includes the boot ID, so that an unregistered agent cannot displace the position of the registered one.
    private record Sender(ClusterId cluster, NodeId node, String boot) {}

    void add(int partition, Heartbeat heartbeat) {
        if (heartbeat.server().wal() != null) {
            byPartition
                    .computeIfAbsent(partition, _ -> new LinkedHashMap<>())
                    .putLast(
                            new Sender(
                                    heartbeat.cluster(),
                                    heartbeat.node(),
                                    heartbeat.beat().boot()),
                            heartbeat);
        }
    }

    /// Removes and returns the positions of the `live` partitions in the order of reading, and discards those of
    /// partitions that are not `owned`.
    List<Inbound> take(List<Integer> live, List<Integer> owned) {
        List<Inbound> positions = new ArrayList<>();
        byPartition.forEach((partition, heartbeats) -> {
            if (live.contains(partition)) {
                heartbeats.values().forEach(heartbeat -> positions.add(new Inbound.PositionIn(partition, heartbeat)));
            }
        });
        byPartition.keySet().removeIf(partition -> live.contains(partition) || !owned.contains(partition));
        return positions;
    }
}
