package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.Attempt;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incidentlog.GroupedAlertStore;
import io.pgbaton.notifier.incidentlog.IncidentDeliveryPlanner;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.incidentlog.SilenceTracker;
import io.pgbaton.notifier.route.EventMatcher;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/// Runs one cluster's events through planning, the delivery log and grouping, with a manual clock. Due deliveries
/// are read back from the delivery log, so they carry only what a row stores.
final class ClusterFixture {

    private static final IncidentRules RULES = new IncidentRules(Duration.ZERO, Duration.ZERO);

    final String name = UniqueName.startingWith("c");
    final List<Delivery> sent = new CopyOnWriteArrayList<>();
    final Database database;
    final DeliveryLog table;
    final BufferedDeliveryLog log;
    final IncidentTracker incidents;
    final SilenceTracker silences;
    Routing routing = new Routing(List.of());
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    /// The outcome that the receivers return.
    AttemptOutcome receiverOutcome = new AttemptOutcome.Delivered("HTTP 202");

    private final PostgresServer postgres;
    private final IncidentDeliveryPlanner plan;
    private final AlertGrouper grouper;
    private final List<ReceivedRecord> records = new ArrayList<>();

    ClusterFixture(PostgresServer postgres) {
        this.postgres = postgres;
        database = new Database(MigratedDatabase.on(postgres));
        table = new DeliveryLog(database, name);
        log = new BufferedDeliveryLog(table, new DisabledReceivers(database), () -> {});
        assertThat(log.reconnect()).isTrue();
        incidents = newTracker();
        silences = new SilenceTracker(new SilenceTable(database), log);
        plan = new IncidentDeliveryPlanner(incidents, silences, RULES, () -> routing);
        InstantSource clock = () -> now;
        grouper = new AlertGrouper(
                this::receive,
                incidents,
                silences,
                new GroupedAlertStore(database, log),
                () -> routing,
                clock.withZone(ZoneOffset.UTC));
    }

    private AttemptOutcome receive(Delivery delivery) {
        if (receiverOutcome instanceof AttemptOutcome.Delivered) {
            sent.add(delivery);
        }
        return receiverOutcome;
    }

    /// Replaces the routing with one receiver of this type and the given minimum severity.
    ReceiverId subscribe(String kind, Severity from) {
        ReceiverId target = new ReceiverId(kind, name);
        EventMatcher match =
                new EventMatcher(List.of(Glob.ANY), List.of(new Glob(name)), from, EventMatcher.Labels.ANY);
        routing = new Routing(
                List.of(new Subscription(name, match, List.of(target), Optional.empty(), Optional.empty())),
                routing.labels());
        return target;
    }

    ClusterEvent event(EventKind kind, int node, String details, Map<String, String> data) {
        return event(kind, node, new ClusterEvent.Outcome(true, kind.severity(), details, data));
    }

    ClusterEvent event(EventKind kind, int node, ClusterEvent.Outcome outcome) {
        return new ClusterEvent(
                UUID.randomUUID().toString(),
                now,
                new ClusterId(name),
                new ClusterEvent.Subject(kind.wireName(), new NodeId(node), new Term(5), null),
                outcome);
    }

    void emit(EventKind kind, int node) {
        emit(event(kind, node, "test details", Map.of()));
    }

    void emit(ClusterEvent event) {
        assertThat(log.open(List.of(), planBatch(event))).isTrue();
        deliverDue();
    }

    /// Reads the events in one batch, and returns their deliveries without recording them.
    List<QueuedDelivery> planBatch(ClusterEvent... events) {
        int first = records.size();
        for (ClusterEvent event : events) {
            records.add(new ReceivedRecord(new EventPosition(0, records.size() + 1L), Optional.of(event)));
        }
        return plan.of(records.subList(first, records.size()), now).stream()
                .flatMap(List::stream)
                .toList();
    }

    /// Reads all events again with `tracker`, and returns the incident of each.
    List<String> readAgain(IncidentTracker tracker) {
        return tracker.read(records, routing.labels(), now).stream()
                .map(classified -> classified.notice().incident())
                .toList();
    }

    /// Returns the tracker of another instance, which knows only what the database contains.
    IncidentTracker newTracker() {
        return new IncidentTracker(new IncidentTable(database), RULES, log);
    }

    /// Emits the event with which node 1 reports a detached standby.
    void detachStandby(int standby) {
        emit(event(
                EventKind.CHILD_NODE_DISCONNECT,
                1,
                "standby n" + standby + " detached",
                Map.of("standby_node", Integer.toString(standby))));
    }

    /// Returns the deliveries planned for the last event.
    List<QueuedDelivery> planLastEvent() {
        return plan.of(List.of(records.getLast()), now).getFirst();
    }

    void advance(Duration time) {
        now = now.plus(time);
        deliverDue();
    }

    void deliverDue() {
        log.claim(Integer.MAX_VALUE, now.plus(Duration.ofDays(1)), Set.of()).stream()
                .filter(queued -> queued.delivery().target().name().equals(name))
                .sorted(Comparator.comparingLong(queued -> queued.position().offset()))
                .forEach(this::attempt);
        log.releaseAll();
    }

    private void attempt(QueuedDelivery queued) {
        AttemptOutcome outcome;
        try {
            outcome = grouper.deliver(queued.delivery());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        DeliveryProgress tried = queued.progress().withAttempt(new Attempt(1, now, outcome, Duration.ZERO), now);
        boolean recorded = switch (outcome) {
            case AttemptOutcome.Postponed _ -> true;
            case AttemptOutcome.Delivered _ -> log.note(queued.with(tried), DeliveryStatus.DELIVERED);
            case AttemptOutcome.Withheld _ ->
                log.note(queued.with(queued.progress().abandoned(outcome.reply(), now)), DeliveryStatus.WITHHELD);
            default -> log.note(queued.with(tried.abandoned(outcome.reply(), now)), DeliveryStatus.DEAD);
        };
        assertThat(recorded).isTrue();
    }

    /// Deletes this cluster's rows, which the notifiers of other tests in the same database would otherwise claim.
    void cleanUp() {
        postgres.query("""
                WITH d AS (DELETE FROM notifier.deliveries WHERE target = 'NAME'),
                     i AS (DELETE FROM notifier.incidents WHERE cluster = 'NAME'),
                     s AS (DELETE FROM notifier.silences WHERE id = 'NAME')
                SELECT 1
                """.replace("NAME", name));
    }

    /// Summarizes the sent deliveries in the form `opens node_down/2`.
    List<String> sentSummaries() {
        return sent.stream()
                .map(Delivery::notice)
                .map(notice -> notice.transition().wireName() + " "
                        + notice.key().text().substring(name.length() + 1))
                .toList();
    }
}
