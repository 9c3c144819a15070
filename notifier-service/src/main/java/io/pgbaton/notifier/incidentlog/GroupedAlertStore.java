package io.pgbaton.notifier.incidentlog;

import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks the open incidents that each receiver was sent in grouped messages. They share one alert, which another
/// instance or a later run may resolve, so the table is authoritative. During a database outage changes are kept in
/// memory and saved afterwards. State is persisted only for paging services.
public final class GroupedAlertStore {

    private final Database database;
    private final BufferedDeliveryLog deliveryLog;
    private final Map<ReceiverId, Set<String>> cache = new HashMap<>();
    /// Unsaved changes: whether each incident is open.
    private final Map<ReceiverId, Map<String, Boolean>> unsaved = new HashMap<>();

    public GroupedAlertStore(Database database, BufferedDeliveryLog deliveryLog) {
        this.database = database;
        this.deliveryLog = deliveryLog;
    }

    /// Returns the IDs of the incidents that keep the receiver's grouped alert open.
    public synchronized Set<String> open(ReceiverId target) {
        if (target.isPagingService() && deliveryLog.isAvailable()) {
            try {
                save(target);
                cache.put(target, database.inTransaction(connection -> stored(connection, target, "")));
            } catch (DeliveryLogException e) {
                deliveryLog.markUnavailable(e);
            }
        }
        return Set.copyOf(cache.getOrDefault(target, Set.of()));
    }

    /// Whether the grouped alert covers this incident. It reads one row, because it runs for every grouped
    /// delivery.
    public synchronized boolean isOpen(ReceiverId target, String incident) {
        Boolean changed = unsaved.getOrDefault(target, Map.of()).get(incident);
        if (changed != null) {
            return changed;
        }
        if (target.isPagingService() && deliveryLog.isAvailable()) {
            try {
                return !database.inTransaction(connection -> stored(connection, target, incident))
                        .isEmpty();
            } catch (DeliveryLogException e) {
                deliveryLog.markUnavailable(e);
            }
        }
        return cache.getOrDefault(target, Set.of()).contains(incident);
    }

    /// Records that the receiver was sent these incidents. The values specify whether each one is open.
    public synchronized void recordSent(ReceiverId target, Map<String, Boolean> incidents) {
        apply(incidents, cache.computeIfAbsent(target, _ -> new HashSet<>()));
        if (!target.isPagingService()) {
            return;
        }
        unsaved.computeIfAbsent(target, _ -> new HashMap<>()).putAll(incidents);
        if (deliveryLog.isAvailable()) {
            try {
                save(target);
            } catch (DeliveryLogException e) {
                deliveryLog.markUnavailable(e);
            }
        }
    }

    private void save(ReceiverId target) throws DeliveryLogException {
        Map<String, Boolean> changes = unsaved.getOrDefault(target, Map.of());
        if (!changes.isEmpty()) {
            database.inTransaction(connection -> save(connection, target, changes));
            unsaved.remove(target);
        }
    }

    private static void apply(Map<String, Boolean> changes, Set<String> open) {
        changes.forEach((incident, isOpen) -> {
            if (isOpen) {
                open.add(incident);
            } else {
                open.remove(incident);
            }
        });
    }

    /// Loads one incident, or all if `incident` is empty. It ignores incidents that were resolved long ago and have
    /// no pending delivery, because the receiver may have rejected the resolution.
    private static Set<String> stored(Connection connection, ReceiverId target, String incident) throws SQLException {
        Sql select = Sql.of("""
                SELECT incident FROM notifier.shared_alerts s
                WHERE target_kind = ? AND target = ? AND ? IN ('', incident)
                  AND (NOT EXISTS (SELECT 1 FROM notifier.incidents i WHERE i.id = s.incident
                                     AND i.status = 'resolved' AND i.changed < now() - interval '1 hour')
                    OR EXISTS (SELECT 1 FROM notifier.deliveries d
                               WHERE d.incident = s.incident AND d.incident <> '' AND d.state = 'pending'))
                """, target.kind(), target.name(), incident);
        return new HashSet<>(select.list(connection, row -> row.getString(1)));
    }

    private static int save(Connection connection, ReceiverId target, Map<String, Boolean> changes)
            throws SQLException {
        return write(connection, target, changes, true, """
                INSERT INTO notifier.shared_alerts (target_kind, target, incident)
                SELECT ?, ?, unnest(?) ON CONFLICT DO NOTHING
                """) + write(connection, target, changes, false, """
                        DELETE FROM notifier.shared_alerts WHERE target_kind = ? AND target = ? AND incident = ANY (?)
                        """);
    }

    private static int write(
            Connection connection, ReceiverId target, Map<String, Boolean> changes, boolean open, String sql)
            throws SQLException {
        List<String> incidents = changes.entrySet().stream()
                .filter(change -> change.getValue() == open)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return Sql.of(sql, target.kind(), target.name(), incidents).update(connection);
    }
}
