package io.pgbaton.notifier.deliverylog;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.delivery.Attempt;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.sql.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Maps deliveries, their events and their attempts to table rows. One statement writes any number of rows and
/// sends shared values only once.
final class DeliveryRows {

    private static final Columns<ClusterEvent> EVENT = Columns.of(
            Columns.text(ClusterEvent::id),
            Columns.text(event -> event.subject().kind()),
            Columns.text(event -> new String(JsonCodec.write(event), StandardCharsets.UTF_8).replace("\\u0000", "")));

    private static final Columns<PositionedNotice> NOTICE = Columns.of(
            Columns.text(positioned -> positioned.notice.event().id()),
            Columns.text(positioned -> positioned.notice.event().subject().kind()),
            Columns.text(positioned -> positioned.notice.event().cluster().name()),
            Columns.text(
                    positioned -> positioned.notice.event().outcome().severity().name()),
            Columns.time(positioned -> positioned.notice.event().at()),
            Columns.text(positioned -> positioned.notice.incident()),
            Columns.text(positioned -> positioned.notice.transition().wireName()),
            Columns.number(positioned -> (long) positioned.position.partition()),
            Columns.number(positioned -> positioned.position.offset()));

    private static final Columns<Recipient> RECIPIENT = Columns.of(
            Columns.text(Recipient::subscription),
            Columns.text(to -> to.target.kind()),
            Columns.text(to -> to.target.name()),
            Columns.number(to -> to.target.followsIncidents() ? 1L : 0L));

    private static final Columns<IndexedRow> DELIVERY = Columns.of(
            Columns.text(each -> each.row.queued.id()),
            Columns.number(each -> (long) each.positioned),
            Columns.number(each -> (long) each.to),
            Columns.time(each -> each.row.queued.progress().since()),
            Columns.time(each -> each.row.queued.progress().due()),
            Columns.number(each -> (long) each.row.queued.progress().attempts()),
            Columns.text(each -> each.row.status.state()),
            Columns.time(each -> each.row.finishedAt()),
            Columns.text(each -> each.row.queued.progress().abandoned()),
            Columns.text(each -> each.row.status == DeliveryStatus.HERE ? each.instance : null),
            Columns.text(each -> each.row
                    .inlineAttempt()
                    .map(inlineAttempt -> inlineAttempt.outcome().label())
                    .orElse(null)),
            Columns.text(each -> each.row
                    .inlineAttempt()
                    .map(inlineAttempt -> inlineAttempt.outcome().reply())
                    .orElse(null)),
            Columns.number(each -> each.row
                    .inlineAttempt()
                    .map(inlineAttempt -> inlineAttempt.duration().toMillis())
                    .orElse(null)));

    private static final Columns<AttemptRow> ATTEMPT = Columns.of(
            Columns.text(each -> each.row.queued.id()),
            Columns.number(each -> (long) each.attempt.number()),
            Columns.time(each -> each.attempt.at()),
            Columns.text(each -> each.attempt.outcome().label()),
            Columns.text(each -> each.attempt.outcome().reply()),
            Columns.number(each -> each.attempt.duration().toMillis()),
            Columns.time(
                    each -> each.row.isPending() ? each.row.queued.progress().due() : null));

    /// Inserts in ID order, so that two instances writing the same rows cannot deadlock.
    private static final String INSERT_EVENTS = """
            INSERT INTO notifier.events (id, kind, since, event)
            SELECT id, kind, now(), document::jsonb FROM unnest(%s) AS v (id, kind, document) ORDER BY id
            ON CONFLICT DO NOTHING
            """.formatted(EVENT.placeholders());

    private static final String INSERT = """
            WITH said AS MATERIALIZED (
                SELECT * FROM unnest(%s) WITH ORDINALITY
                    AS e (id, kind, cluster, severity, at, incident, turn, part, place, n)),
            addressees AS MATERIALIZED (
                SELECT * FROM unnest(%s) WITH ORDINALITY AS t (subscription, kind, name, follows, n))
            INSERT INTO notifier.deliveries AS d
                (id, event_id, event_kind, cluster, severity, occurred_at, subscription, target_kind, target, follows,
                 incident, turn, bus_partition, bus_offset, since, due, attempts, state, finished_at, why_dead,
                 claimed_by, claimed_until, result, reply, millis, event)
            SELECT v.id, e.id, e.kind, e.cluster, e.severity, %s, t.subscription, t.kind, t.name, t.follows = 1,
                e.incident, e.turn, e.part::integer, e.place, %s, %s, v.attempts::integer, v.state, %s, v.why_dead,
                v.claimed_by, CASE WHEN v.claimed_by IS NOT NULL THEN now() + interval '30 seconds' END,
                v.result, v.reply, v.millis,
                CASE WHEN v.state = 'pending' THEN (SELECT event FROM notifier.events WHERE id = e.id) END
            FROM unnest(%s) AS v (id, said, addressee, since, due, attempts, state, finished_at, why_dead, claimed_by,
                                  result, reply, millis)
            JOIN said e ON e.n = v.said JOIN addressees t ON t.n = v.addressee
            ORDER BY v.id
            """.formatted(
                    NOTICE.placeholders(),
                    RECIPIENT.placeholders(),
                    time("e.at"),
                    time("v.since"),
                    time("v.due"),
                    time("v.finished_at"),
                    DELIVERY.placeholders());

    private static final String INSERT_ATTEMPTS =
            """
            INSERT INTO notifier.attempts (delivery_id, replay, number, at, result, reply, millis, next_at)
            SELECT d.id, d.replays, v.number::integer, %s, v.result, v.reply, v.millis, %s
            FROM unnest(%s) AS v (id, number, at, result, reply, millis, next_at)
            JOIN notifier.deliveries d ON d.id = v.id
            ORDER BY d.id
            ON CONFLICT DO NOTHING
            """.formatted(time("v.at"), time("v.next_at"), ATTEMPT.placeholders());

    private DeliveryRows() {}

    private static String time(String microseconds) {
        return "to_timestamp(" + microseconds + "::float8 / 1000000)";
    }

    /// A delivery with the status to store.
    record Row(QueuedDelivery queued, DeliveryStatus status) {

        private boolean isPending() {
            return status == DeliveryStatus.HERE || status == DeliveryStatus.ANYWHERE;
        }

        private @Nullable Instant finishedAt() {
            if (isPending()) {
                return null;
            }
            Attempt last = queued.progress().last();
            return last == null ? queued.progress().due() : last.at();
        }

        /// Returns the attempt of a delivery that completed on its first attempt. This common case is stored
        /// inline.
        private Optional<Attempt> inlineAttempt() {
            return Optional.ofNullable(queued.progress().last()).filter(last -> !isPending() && last.number() == 1);
        }
    }

    /// A notice, which is shared by the deliveries to all of its receivers.
    private record PositionedNotice(Notice notice, EventPosition position) {}

    private record Recipient(String subscription, ReceiverId target) {}

    private record IndexedRow(Row row, int positioned, int to, String instance) {}

    private record AttemptRow(Row row, Attempt attempt) {}

    /// Inserts the rows. If `onConflict` updates, `rows` must not contain a delivery twice.
    static void insert(Connection connection, Collection<Row> rows, String onConflict, String instance)
            throws SQLException {
        Map<String, ClusterEvent> events = new LinkedHashMap<>();
        List<PositionedNotice> positioned = new ArrayList<>();
        IdentityHashMap<Notice, Integer> notices = new IdentityHashMap<>();
        Map<Recipient, Integer> recipients = new LinkedHashMap<>();
        List<IndexedRow> indexed = new ArrayList<>(rows.size());
        for (Row row : rows) {
            Delivery delivery = row.queued.delivery();
            int notice = notices.computeIfAbsent(delivery.notice(), one -> {
                events.putIfAbsent(one.event().id(), one.event());
                positioned.add(new PositionedNotice(one, row.queued.position()));
                return positioned.size();
            });
            int to = recipients.computeIfAbsent(
                    new Recipient(delivery.subscription(), delivery.target()), _ -> recipients.size() + 1);
            indexed.add(new IndexedRow(row, notice, to, instance));
        }
        try (PreparedStatement first = connection.prepareStatement(INSERT_EVENTS);
                PreparedStatement insert = connection.prepareStatement(INSERT + onConflict)) {
            EVENT.bind(first, 0, List.copyOf(events.values()));
            first.executeUpdate();
            int bound = RECIPIENT.bind(insert, NOTICE.bind(insert, 0, positioned), List.copyOf(recipients.keySet()));
            DELIVERY.bind(insert, bound, indexed);
            insert.executeUpdate();
        }
    }

    /// Inserts each delivery's latest attempt unless it is stored inline. The deliveries must already exist.
    static void insertAttempts(Connection connection, Collection<Row> rows) throws SQLException {
        List<AttemptRow> attempts = new ArrayList<>();
        for (Row row : rows) {
            Attempt last = row.queued.progress().last();
            if (last != null && row.inlineAttempt().isEmpty()) {
                attempts.add(new AttemptRow(row, last));
            }
        }
        if (!attempts.isEmpty()) {
            try (PreparedStatement insert = connection.prepareStatement(INSERT_ATTEMPTS)) {
                ATTEMPT.bind(insert, 0, attempts);
                insert.executeUpdate();
            }
        }
    }

    /// Returns empty if this version cannot parse the row's event.
    static Optional<QueuedDelivery> read(ResultSet row) throws SQLException {
        byte[] json = row.getString("document").getBytes(StandardCharsets.UTF_8);
        if (!(JsonCodec.read(json, ClusterEvent.class) instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event))) {
            return Optional.empty();
        }
        ReceiverId target = new ReceiverId(row.getString("target_kind"), row.getString("target"));
        Notice notice = Notice.of(event)
                .withTransition(IncidentTransition.named(row.getString("turn")), row.getString("incident"));
        Delivery delivery = new Delivery(row.getString("id"), notice, row.getString("subscription"), target);
        EventPosition position = new EventPosition(row.getInt("bus_partition"), row.getLong("bus_offset"));
        return Optional.of(new QueuedDelivery(
                delivery,
                position,
                new DeliveryProgress(
                        row.getInt("attempts"), Sql.instant(row, "since"), Sql.instant(row, "due"), null, null)));
    }
}
