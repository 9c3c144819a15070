package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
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
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.GroupedAlertStore;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.incidentlog.SilenceTracker;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.EventMatcher;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests grouping for one receiver while many clusters lose their primaries, with a manual clock.
@RealPostgres
@Tag("notifier")
class AlertGrouperTest {

    private static final String ALL = "all";
    private static final String CRITICAL = "critical";
    private static final Duration AFTER = Duration.ofMinutes(15);

    private final String fleet = UniqueName.startingWith("a");
    private final ReceiverId pager = new ReceiverId("pagerduty", fleet);
    private final ReceiverId mail = ReceiverId.mail(fleet + "@example.com");
    private final AtomicReference<Instant> now = new AtomicReference<>(Events.AT);
    private final AtomicInteger offset = new AtomicInteger();
    private final List<Delivery> sent = new CopyOnWriteArrayList<>();
    private BufferedDeliveryLog log;
    private IncidentTracker incidents;
    private AlertGrouper grouper;
    private Routing routing;

    private final Clock clock = new Clock() {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now.get();
        }
    };

    @BeforeEach
    void setUp(PostgresServer postgres) {
        Database database = new Database(MigratedDatabase.on(postgres));
        log = new BufferedDeliveryLog(new DeliveryLog(database, fleet), new DisabledReceivers(database), () -> {});
        assertThat(log.reconnect()).isTrue();
        incidents = new IncidentTracker(
                new IncidentTable(database), new IncidentRules(Duration.ofSeconds(10), Duration.ofMinutes(1)), log);
        routing = new Routing(List.of(
                new Subscription(
                        ALL, EventMatcher.EVERYTHING, List.of(pager, mail), Optional.empty(), Optional.empty()),
                new Subscription(
                        CRITICAL,
                        new EventMatcher(
                                List.of(Glob.ANY), List.of(Glob.ANY), Severity.CRITICAL, EventMatcher.Labels.ANY),
                        List.of(mail),
                        Optional.empty(),
                        Optional.of(new Escalation(AFTER, List.of(pager))))));
        grouper = new AlertGrouper(
                this::receive,
                incidents,
                new SilenceTracker(new SilenceTable(database), log),
                new GroupedAlertStore(database, log),
                () -> routing,
                clock);
    }

    private AttemptOutcome receive(Delivery delivery) {
        sent.add(delivery);
        return new AttemptOutcome.Delivered("HTTP 202");
    }

    private Notice emit(EventKind kind, String cluster) {
        ClusterEvent event = Events.of(kind, fleet + "-" + cluster, "test details");
        EventPosition position = new EventPosition(0, offset.incrementAndGet());
        return incidents
                .read(List.of(new ReceivedRecord(position, Optional.of(event))), ClusterLabels.NONE, now.get())
                .getFirst()
                .notice();
    }

    private Delivery emit(EventKind kind, String cluster, ReceiverId to) {
        return Delivery.of(emit(kind, cluster), ALL, to);
    }

    private void deliverAndRecord(Delivery delivery) throws InterruptedException {
        assertThat(grouper.deliver(delivery)).isInstanceOf(AttemptOutcome.Delivered.class);
        Attempt attempt = new Attempt(1, now.get(), new AttemptOutcome.Delivered("HTTP 202"), Duration.ZERO);
        DeliveryProgress progress = DeliveryProgress.initial(now.get()).withAttempt(attempt, now.get());
        assertThat(log.note(new QueuedDelivery(delivery, new EventPosition(0, 1), progress), DeliveryStatus.DELIVERED))
                .isTrue();
    }

    /// The first alert is sent individually, and the next one waits for grouping.
    private void startGrouping(Delivery first, Delivery next) throws InterruptedException {
        deliverAndRecord(first);
        assertThat(grouper.deliver(next)).isInstanceOf(AttemptOutcome.Postponed.class);
        now.updateAndGet(before -> before.plusSeconds(10));
    }

    private void deliverConcurrently(List<Delivery> all) throws InterruptedException {
        List<Callable<AttemptOutcome>> attempts = new ArrayList<>();
        all.forEach(each -> attempts.add(() -> grouper.deliver(each)));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(attempts);
        }
    }

    private List<Delivery> lost(ReceiverId to) {
        return List.of("b", "c", "d", "e", "f").stream()
                .map(cluster -> emit(EventKind.FAILOVER_STARTED, cluster, to))
                .toList();
    }

    @Test
    void individualAlertGetsItsUpdatesDuringGrouping() throws InterruptedException {
        Delivery first = emit(EventKind.FAILOVER_STARTED, "a", pager);
        List<Delivery> burst = new ArrayList<>(lost(pager));
        startGrouping(first, burst.getFirst());
        Delivery more = emit(EventKind.FAILOVER_REFUSED, "a", pager);
        burst.add(more);

        deliverConcurrently(burst);
        Delivery resolved = emit(EventKind.FAILOVER_PROMOTE, "a", pager);
        grouper.deliver(resolved);

        assertThat(sent).contains(first, more, resolved);
    }

    @Test
    void periodicDigestIsNotGrouped() throws InterruptedException {
        Delivery first = emit(EventKind.FAILOVER_STARTED, "a", mail);
        List<Delivery> burst = new ArrayList<>(lost(mail));
        startGrouping(first, burst.getFirst());
        Delivery digest = SummaryMessages.ofPeriod(List.of(emit(EventKind.STANDBY_REGISTER, "g", mail)), now.get());
        burst.add(digest);

        deliverConcurrently(burst);

        assertThat(sent).contains(digest);
    }

    @Test
    void escalationDelayStartsWhenIncidentBecomesCritical() throws InterruptedException {
        Delivery escalates = routing.deliveries(emit(EventKind.PRIMARY_AGENT_UNREACHABLE, "a")).stream()
                .filter(delivery -> delivery.notice().transition() == IncidentTransition.ESCALATES)
                .findFirst()
                .orElseThrow();
        now.updateAndGet(before -> before.plus(AFTER));

        assertThat(grouper.deliver(escalates))
                .as("no receiver was notified yet")
                .isInstanceOf(AttemptOutcome.Postponed.class);

        deliverAndRecord(Delivery.of(emit(EventKind.FAILOVER_STARTED, "a"), CRITICAL, mail));
        assertThat(grouper.deliver(escalates)).isInstanceOf(AttemptOutcome.Postponed.class);
        now.updateAndGet(before -> before.plus(AFTER));
        assertThat(grouper.deliver(escalates)).isInstanceOf(AttemptOutcome.Delivered.class);
    }
}
