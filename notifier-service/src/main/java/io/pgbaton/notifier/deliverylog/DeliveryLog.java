package io.pgbaton.notifier.deliverylog;

import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.sql.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// The `deliveries` table. At most one instance holds the claim on a pending delivery. A claim expires after 30
/// seconds unless it is renewed, so a crashed instance delays its deliveries only briefly.
public final class DeliveryLog {

    private static final String UPDATE = """
            ON CONFLICT (id) DO UPDATE SET
                state = excluded.state, attempts = excluded.attempts, since = excluded.since, due = excluded.due,
                finished_at = excluded.finished_at, why_dead = excluded.why_dead,
                claimed_by = excluded.claimed_by, claimed_until = excluded.claimed_until,
                result = excluded.result, reply = excluded.reply, millis = excluded.millis
            WHERE d.state = 'pending' AND d.attempts <= excluded.attempts
            """;
    /// Skips a delivery while an earlier one for the same incident and receiver is pending, even on another
    /// instance. An escalation that is not due yet does not block later deliveries.
    private static final String CLAIM = """
            WITH ready AS MATERIALIZED (
                SELECT id FROM notifier.deliveries n
                WHERE state = 'pending' AND due <= ?
                  AND (claimed_until IS NULL OR claimed_until < now())
                  AND NOT (target_kind || ':' || target = ANY (?))
                  AND (incident = '' OR NOT EXISTS (
                    SELECT 1 FROM notifier.deliveries before
                    WHERE before.incident = n.incident AND before.incident <> '' AND before.state = 'pending'
                      AND before.target_kind = n.target_kind AND before.target = n.target
                      AND before.bus_partition = n.bus_partition AND before.bus_offset < n.bus_offset
                      AND ((before.due > ? AND (before.turn <> 'escalates' OR before.attempts > 0))
                        OR (before.claimed_until >= now() AND before.claimed_by <> ?))))
                ORDER BY since, bus_partition, bus_offset LIMIT ? FOR UPDATE SKIP LOCKED),
            claimed AS (
                UPDATE notifier.deliveries d SET claimed_by = ?, claimed_until = now() + interval '30 seconds'
                FROM ready WHERE d.id = ready.id
                RETURNING d.*)
            SELECT claimed.*, coalesce(e.event, claimed.event) AS document
            FROM claimed LEFT JOIN notifier.events e ON e.id = claimed.event_id
            """;
    /// Serializes claims across instances. Otherwise an uncommitted claim would be invisible and could be
    /// overtaken.
    private static final String CLAIM_LOCK =
            "SELECT pg_catalog.pg_advisory_xact_lock(pg_catalog.hashtext('pgbaton notifier claims'))";

    private static final String ELSEWHERE = """
            SELECT DISTINCT incident, target_kind, target FROM notifier.deliveries
            WHERE incident = ANY (?) AND incident <> '' AND state = 'pending'
              AND (claimed_by IS NULL OR claimed_by <> ? OR claimed_until < now())
              AND NOT (turn = 'escalates' AND attempts = 0 AND claimed_by IS NULL
                AND due > now() + interval '10 seconds')
            """;

    private static final int REPLAY_BATCH_SIZE = 10_000;

    private final Database database;
    private final String instance;

    public DeliveryLog(Database database, String instance) {
        this.database = database;
        this.instance = instance;
    }

    /// Atomically inserts new deliveries. Existing rows are left unchanged.
    public void open(Collection<QueuedDelivery> claimed, Collection<QueuedDelivery> unclaimed)
            throws DeliveryLogException {
        List<DeliveryRows.Row> rows = new ArrayList<>(claimed.size() + unclaimed.size());
        claimed.forEach(queued -> rows.add(new DeliveryRows.Row(queued, DeliveryStatus.HERE)));
        unclaimed.forEach(queued -> rows.add(new DeliveryRows.Row(queued, DeliveryStatus.ANYWHERE)));
        if (!rows.isEmpty()) {
            database.inTransaction(connection -> {
                DeliveryRows.insert(connection, rows, "ON CONFLICT DO NOTHING", instance);
                return rows.size();
            });
        }
    }

    /// Records the status and latest attempt of each delivery. `rows` must not contain a delivery twice.
    void note(Collection<DeliveryRows.Row> rows) throws DeliveryLogException {
        database.inTransaction(connection -> {
            DeliveryRows.insert(connection, rows, UPDATE, instance);
            DeliveryRows.insertAttempts(connection, rows);
            return rows.size();
        });
    }

    /// Claims unclaimed deliveries that are due before `horizon`, except those for the given receivers.
    public List<QueuedDelivery> claim(int limit, Instant horizon, Set<ReceiverId> except) throws DeliveryLogException {
        Sql claim = Sql.of(
                CLAIM, horizon, Sql.array("text", except, ReceiverId::toString), horizon, instance, limit, instance);
        return database.inTransaction(connection -> {
            Sql.execute(connection, CLAIM_LOCK);
            return claim.listPresent(connection, DeliveryRows::read);
        });
    }

    /// Returns the pending notifications for these incidents that are unclaimed or claimed by another instance.
    Set<PendingNotification> pendingElsewhere(Collection<String> incidents) throws DeliveryLogException {
        Sql select = Sql.of(ELSEWHERE, incidents, instance);
        return database.inTransaction(connection -> Set.copyOf(select.list(connection, PendingNotification::read)));
    }

    record PendingNotification(String incident, ReceiverId target) {
        private static PendingNotification read(ResultSet row) throws SQLException {
            return new PendingNotification(row.getString(1), new ReceiverId(row.getString(2), row.getString(3)));
        }
    }

    /// Renews this instance's claims on the given deliveries.
    public void renew(Collection<String> ids) throws DeliveryLogException {
        database.update(
                "UPDATE notifier.deliveries SET claimed_until = now() + interval '30 seconds'"
                        + " WHERE claimed_by = ? AND state = 'pending' AND id = ANY (?)",
                instance,
                ids);
    }

    /// Releases the claims on the given deliveries.
    public void release(Collection<String> ids) throws DeliveryLogException {
        database.update(
                "UPDATE notifier.deliveries SET claimed_by = NULL, claimed_until = NULL"
                        + " WHERE claimed_by = ? AND state = 'pending' AND id = ANY (?)",
                instance,
                ids);
    }

    /// Requeues deliveries under their original IDs and returns their number. Stateful receivers are not sent an
    /// outdated state, because no later message would correct it. Other receivers get the replay regardless of the
    /// incident's state.
    public int replay(ReplayFilter filter) throws DeliveryLogException {
        OffsetDateTime startedAt = database.inTransaction(connection ->
                Sql.of("SELECT now()").one(connection, row -> row.getObject(1, OffsetDateTime.class)));
        int all = 0;
        int batch;
        do {
            batch = replay(filter, all == 0 ? OffsetDateTime.MAX : startedAt);
            all += batch;
        } while (batch == REPLAY_BATCH_SIZE);
        return all;
    }

    /// Replays one batch of deliveries queued before `before`. Replayed rows get a later time and are not selected
    /// again.
    private int replay(ReplayFilter filter, OffsetDateTime before) throws DeliveryLogException {
        String sql = """
                WITH again AS MATERIALIZED (
                    SELECT *, target_kind = ANY (?) OR (follows AND EXISTS (
                        SELECT 1 FROM notifier.incidents i WHERE i.id = n.incident AND i.status <> 'resolved'))
                        AS of_incident
                    FROM notifier.deliveries n
                    WHERE state <> 'pending' AND (state = 'dead' OR id = ? OR (? AND state = 'delivered'))
                      AND ? IN ('', id) AND ? IN ('', target_kind || ':' || target, target) AND ? IN ('', cluster)
                      AND since >= ? AND since < ?
                      AND (target_kind <> ALL (?) OR incident = '' OR CASE turn
                        WHEN 'resolves' THEN NOT EXISTS (
                          SELECT 1 FROM notifier.incidents i JOIN notifier.incidents o USING (cluster, what, about)
                          WHERE i.id = n.incident AND o.status <> 'resolved')
                        ELSE EXISTS (
                          SELECT 1 FROM notifier.incidents i WHERE i.id = n.incident AND i.status <> 'resolved') END)
                    ORDER BY since, bus_partition, bus_offset LIMIT ? FOR UPDATE),
                kept AS (
                    INSERT INTO notifier.attempts (delivery_id, replay, number, at, result, reply, millis)
                    SELECT id, replays, attempts, finished_at, result, reply, millis FROM again
                    WHERE result IS NOT NULL ON CONFLICT DO NOTHING)
                UPDATE notifier.deliveries d SET state = 'pending', attempts = 0, replays = d.replays + 1,
                    incident = CASE WHEN again.of_incident THEN d.incident ELSE '' END,
                    since = now(), due = now(), finished_at = NULL, why_dead = NULL,
                    claimed_by = NULL, claimed_until = NULL, result = NULL, reply = NULL, millis = NULL,
                    event = coalesce(d.event, (SELECT e.event FROM notifier.events e WHERE e.id = d.event_id))
                FROM again WHERE d.id = again.id
                """;
        return database.update(
                sql,
                ReceiverId.STATEFUL_KINDS,
                filter.id(),
                filter.delivered(),
                filter.id(),
                filter.target(),
                filter.cluster(),
                filter.since(),
                before,
                ReceiverId.STATEFUL_KINDS,
                REPLAY_BATCH_SIZE);
    }

    /// Releases all claims of this instance, including those of a previous run.
    public void releaseAll() throws DeliveryLogException {
        database.update(
                "UPDATE notifier.deliveries"
                        + " SET claimed_by = NULL, claimed_until = NULL WHERE claimed_by = ? AND state = 'pending'",
                instance);
    }

    /// Deletes a batch of completed deliveries older than `retention`, their attempts, and unreferenced events.
    public void prune(Duration retention, int limit) throws DeliveryLogException {
        double seconds = (double) retention.toSeconds();
        Sql events = Sql.of("""
                DELETE FROM notifier.events WHERE id IN (
                    SELECT id FROM notifier.events e WHERE since < now() - make_interval(secs => ?)
                      AND NOT EXISTS (SELECT 1 FROM notifier.deliveries d WHERE d.event_id = e.id)
                    LIMIT ?)
                """, seconds, limit);
        Sql deliveries = Sql.of("""
                WITH old AS (
                    DELETE FROM notifier.deliveries WHERE id IN (
                        SELECT id FROM notifier.deliveries
                        WHERE state <> 'pending' AND since < now() - make_interval(secs => ?) LIMIT ?)
                    RETURNING id)
                DELETE FROM notifier.attempts WHERE delivery_id IN (SELECT id FROM old)
                """, seconds, limit);
        database.inTransaction(connection -> events.update(connection) + deliveries.update(connection));
    }
}
