package io.pgbaton.monitor.history;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import io.pgbaton.monitor.history.table.EventTable;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.live.LiveFleet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Restores the events that a cluster's status depends on. A monitor that starts reads only the end of the events
/// topic, so it can miss the cause of an outage that began earlier.
final class StatusEvents {

    private final HistoryDatabase database;
    private final LiveFleet fleet;
    /// The history stores a cluster's events in order, but it can lag. Each run therefore continues after the last.
    private final Map<ClusterId, Instant> readUntil = new HashMap<>();

    StatusEvents(HistoryDatabase database, LiveFleet fleet) {
        this.database = database;
        this.fleet = fleet;
    }

    void restore() throws SQLException {
        // Without current heartbeats, every cluster seems to have lost its primary.
        if (!fleet.isCurrent()) {
            return;
        }
        Map<ClusterId, Instant> wanted = fleet.now().stream()
                .filter(ClusterSnapshot::dependsOnEvents)
                .map(now -> now.state().cluster())
                .collect(Collectors.toMap(name -> name, name -> readUntil.getOrDefault(name, Instant.EPOCH)));
        if (wanted.isEmpty()) {
            return;
        }
        List<ClusterEvent> events = database.transact(connection -> EventTable.newestOfEachKind(connection, wanted));
        events.forEach(event -> readUntil.merge(event.cluster(), event.order(), StatusEvents::later));
        events.stream().filter(MonitoredCluster::affectsStatus).forEach(fleet::restore);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
