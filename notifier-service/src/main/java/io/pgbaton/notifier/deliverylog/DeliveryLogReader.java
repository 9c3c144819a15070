package io.pgbaton.notifier.deliverylog;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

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
        return database.inTransaction(connection -> {
            try (PreparedStatement count = connection.prepareStatement("""
                            SELECT count(*), greatest(0, extract(epoch FROM now()
                                - min(CASE attempts WHEN 0 THEN due ELSE since END)
                                  FILTER (WHERE claimed_until IS NULL OR claimed_until < now())))
                            FROM notifier.deliveries WHERE state = 'pending'
                            """);
                    ResultSet row = count.executeQuery()) {
                return row.next() ? new Backlog(row.getLong(1), row.getDouble(2)) : Backlog.NONE;
            }
        });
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
        Array ids = connection.createArrayOf("text", attempts.keySet().toArray());
        try (PreparedStatement select = connection.prepareStatement(
                "SELECT * FROM notifier.attempts WHERE delivery_id = ANY (?) ORDER BY delivery_id, replay, number")) {
            select.setArray(1, ids);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    attempts.computeIfAbsent(row.getString("delivery_id"), _ -> new ArrayList<>())
                            .add(attempt(row, "number", "at"));
                }
            }
        }
    }

    private static LoggedDelivery.AttemptInfo attempt(ResultSet row, String number, String at) throws SQLException {
        return new LoggedDelivery.AttemptInfo(
                row.getInt(number),
                row.getObject(at, OffsetDateTime.class).toInstant(),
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
                        row.getObject("occurred_at", OffsetDateTime.class).toInstant(),
                        row.getString("incident"),
                        row.getString("turn")),
                new LoggedDelivery.RecipientInfo(
                        row.getString("subscription"), row.getString("target_kind"), row.getString("target")),
                new LoggedDelivery.State(
                        state,
                        row.getObject("since", OffsetDateTime.class).toInstant(),
                        state.equals("pending") ? instant(row, "due") : null,
                        instant(row, "finished_at"),
                        row.getString("why_dead")),
                List.of());
    }

    private static @Nullable Instant instant(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
