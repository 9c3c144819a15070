package io.pgbaton.notifier.deliverylog;

import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.sql.DataSource;

/// Queries the delivery log.
public final class DeliveryLogReader {

    private final Database database;

    public DeliveryLogReader(DataSource source) {
        this.database = new Database(source);
    }

    /// Filters by event ID or type, cluster, state and receiver (`kind:name` or only the name). Empty values match
    /// everything.
    public record Filter(String event, String cluster, String state, String target) {}

    public ListPage<LoggedDelivery> find(Filter filter, PageQuery page) throws DeliveryLogException {
        StringBuilder select = new StringBuilder("SELECT *, bus_offset AS place FROM notifier.deliveries WHERE true");
        List<String> values = new ArrayList<>();
        BiConsumer<String, String> addCondition = (condition, value) -> {
            if (!value.isEmpty()) {
                select.append(" AND ").append(condition);
                condition.chars().filter(character -> character == '?').forEach(_ -> values.add(value));
            }
        };
        // Filter through the events table, which is smaller and indexed.
        addCondition.accept(
                "event_id IN (SELECT ?::text UNION ALL SELECT id FROM notifier.events WHERE kind = ?)", filter.event());
        addCondition.accept(
                "event_id IN (SELECT id FROM notifier.events WHERE event ->> 'cluster' = ?)", filter.cluster());
        addCondition.accept("state = ?", filter.state());
        addCondition.accept("? IN (target_kind || ':' || target, target)", filter.target());
        return database.inTransaction(connection -> read(connection, page, select.toString(), values));
    }

    /// The age leaves out intended waits, such as for an escalation. It also leaves out claimed deliveries, because
    /// only their instance knows whether they are being postponed.
    public Backlog backlog() throws DeliveryLogException {
        Sql select = Sql.of("""
                SELECT count(*), greatest(0, extract(epoch FROM now()
                    - min(CASE attempts WHEN 0 THEN due ELSE since END)
                      FILTER (WHERE claimed_until IS NULL OR claimed_until < now())))
                FROM notifier.deliveries WHERE state = 'pending'
                """);
        return database.inTransaction(
                connection -> select.one(connection, row -> new Backlog(row.getLong(1), row.getDouble(2))));
    }

    private static ListPage<LoggedDelivery> read(
            Connection connection, PageQuery page, String select, List<String> values) throws SQLException {
        Map<String, LoggedDelivery.AttemptInfo> inlineAttempts = new HashMap<>();
        ListPage<LoggedDelivery> deliveries = page.find(connection, select, values, row -> {
            if (row.getString("result") != null) {
                inlineAttempts.put(row.getString("id"), attempt(row, "attempts", "finished_at"));
            }
            return Optional.of(delivery(row));
        });
        Map<String, List<LoggedDelivery.AttemptInfo>> attempts = new HashMap<>();
        deliveries.rows().forEach(each -> attempts.put(each.id(), new ArrayList<>()));
        addAttempts(connection, attempts);
        inlineAttempts.forEach((id, attempt) ->
                attempts.computeIfAbsent(id, _ -> new ArrayList<>()).add(attempt));
        return deliveries.map(each -> new LoggedDelivery(
                each.id(), each.about(), each.addressed(), each.state(), attempts.getOrDefault(each.id(), List.of())));
    }

    private static void addAttempts(Connection connection, Map<String, List<LoggedDelivery.AttemptInfo>> attempts)
            throws SQLException {
        String sql = "SELECT * FROM notifier.attempts WHERE delivery_id = ANY (?) ORDER BY delivery_id, replay, number";
        Sql.of(sql, attempts.keySet()).forEach(connection, row -> {
            String delivery = row.getString("delivery_id");
            attempts.computeIfAbsent(delivery, _ -> new ArrayList<>()).add(attempt(row, "number", "at"));
        });
    }

    private static LoggedDelivery.AttemptInfo attempt(ResultSet row, String number, String at) throws SQLException {
        return new LoggedDelivery.AttemptInfo(
                row.getInt(number),
                Sql.instant(row, at),
                row.getString("result"),
                row.getString("reply"),
                row.getLong("millis"));
    }

    private static LoggedDelivery delivery(ResultSet row) throws SQLException {
        String state = row.getString("state");
        return new LoggedDelivery(
                row.getString("id"),
                new LoggedDelivery.EventInfo(
                        row.getString("event_id"),
                        row.getString("event_kind"),
                        row.getString("cluster"),
                        row.getString("severity"),
                        Sql.instant(row, "occurred_at"),
                        row.getString("incident"),
                        row.getString("turn")),
                new LoggedDelivery.RecipientInfo(
                        row.getString("subscription"), row.getString("target_kind"), row.getString("target")),
                new LoggedDelivery.State(
                        state,
                        Sql.instant(row, "since"),
                        state.equals("pending") ? Sql.instantOrNull(row, "due") : null,
                        Sql.instantOrNull(row, "finished_at"),
                        row.getString("why_dead")),
                List.of());
    }
}
