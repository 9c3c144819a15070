package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.Attempt;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.Progress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledEndpoints;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.incidentlog.IncidentBook;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.SharedAlerts;
import io.pgbaton.notifier.incidentlog.SilenceBook;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.Match;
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
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests grouping for one receiver while many clusters lose their primaries, with a manual clock.
@RealPostgres
class PageDeskTest {

    private static final String ALL = "all";
    private static final String CRITICAL = "critical";
    private static final Duration AFTER = Duration.ofMinutes(15);

    private final String fleet = "a" + UUID.randomUUID().toString().substring(0, 8);
    private final Target pager = new Target("pagerduty", fleet);
    private final Target mail = Target.mail(fleet + "@example.com");
    private final AtomicReference<Instant> now = new AtomicReference<>(Events.AT);
    private final AtomicInteger offset = new AtomicInteger();
    private final List<Delivery> told = new CopyOnWriteArrayList<>();
    private BufferedDeliveryLog log;
    private IncidentBook incidents;
    private PageDesk desk;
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
    void putTogether(PostgresServer postgres) {
        Database database = new Database(MigratedDatabase.on(postgres));
        log = new BufferedDeliveryLog(new DeliveryLog(database, fleet), new DisabledEndpoints(database), () -> {});
        assertThat(log.reconnect()).isTrue();
        incidents = new IncidentBook(
                new IncidentTable(database), new IncidentRules(Duration.ofSeconds(10), Duration.ofMinutes(1)), log);
        routing = new Routing(List.of(
                new Subscription(ALL, Match.EVERYTHING, List.of(pager, mail), Optional.empty(), Optional.empty()),
                new Subscription(
                        CRITICAL,
                        new Match(List.of(Glob.ANY), List.of(Glob.ANY), Severity.CRITICAL, Match.Labels.ANY),
                        List.of(mail),
                        Optional.empty(),
                        Optional.of(new Escalation(AFTER, List.of(pager))))));
        desk = new PageDesk(
                this::hear,
                new PageDesk.Books(
                        incidents, new SilenceBook(new SilenceTable(database), log), new SharedAlerts(database, log)),
                () -> routing,
                clock);
    }

    private AttemptOutcome hear(Delivery delivery) {
        told.add(delivery);
        return new AttemptOutcome.Delivered("HTTP 202");
    }

    private Notice happens(EventKind kind, String cluster) {
        ClusterEvent event = Events.of(kind, fleet + "-" + cluster, "test details");
        EventPosition position = new EventPosition(0, offset.incrementAndGet());
        return incidents
                .read(List.of(new ReceivedRecord(position, Optional.of(event))), ClusterLabels.NONE, now.get())
                .getFirst()
                .notice();
    }

    private Delivery happens(EventKind kind, String cluster, Target to) {
        return Delivery.of(happens(kind, cluster), ALL, to);
    }

    private void tell(Delivery delivery) throws InterruptedException {
        assertThat(desk.deliver(delivery)).isInstanceOf(AttemptOutcome.Delivered.class);
        Attempt attempt = new Attempt(1, now.get(), new AttemptOutcome.Delivered("HTTP 202"), Duration.ZERO);
        Progress progress = Progress.fresh(now.get()).tried(attempt, now.get());
        assertThat(log.note(new QueuedDelivery(delivery, new EventPosition(0, 1), progress), DeliveryStatus.DELIVERED))
                .isTrue();
    }

    /// The first alert is sent individually, and the next one waits for grouping.
    private void stormBegins(Delivery first, Delivery next) throws InterruptedException {
        tell(first);
        assertThat(desk.deliver(next)).isInstanceOf(AttemptOutcome.Postponed.class);
        now.updateAndGet(before -> before.plusSeconds(10));
    }

    private void atOnce(List<Delivery> all) throws InterruptedException {
        List<Callable<AttemptOutcome>> attempts = new ArrayList<>();
        all.forEach(each -> attempts.add(() -> desk.deliver(each)));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(attempts);
        }
    }

    private List<Delivery> lost(Target to) {
        return List.of("b", "c", "d", "e", "f").stream()
                .map(cluster -> happens(EventKind.FAILOVER_STARTED, cluster, to))
                .toList();
    }

    @Test
    void individualAlertGetsItsUpdatesDuringGrouping() throws InterruptedException {
        Delivery first = happens(EventKind.FAILOVER_STARTED, "a", pager);
        List<Delivery> storm = new ArrayList<>(lost(pager));
        stormBegins(first, storm.getFirst());
        Delivery more = happens(EventKind.FAILOVER_REFUSED, "a", pager);
        storm.add(more);

        atOnce(storm);
        Delivery over = happens(EventKind.FAILOVER_PROMOTE, "a", pager);
        desk.deliver(over);

        assertThat(told).contains(first, more, over);
    }

    @Test
    void periodicDigestIsNotGrouped() throws InterruptedException {
        Delivery first = happens(EventKind.FAILOVER_STARTED, "a", mail);
        List<Delivery> storm = new ArrayList<>(lost(mail));
        stormBegins(first, storm.getFirst());
        Delivery digest = Digest.ofPeriod(List.of(happens(EventKind.STANDBY_REGISTER, "g", mail)), now.get());
        storm.add(digest);

        atOnce(storm);

        assertThat(told).contains(digest);
    }

    @Test
    void escalationDelayStartsWhenIncidentBecomesCritical() throws InterruptedException {
        Delivery escalates = routing.deliveries(happens(EventKind.PRIMARY_AGENT_UNREACHABLE, "a")).stream()
                .filter(delivery -> delivery.notice().turn() == Turn.ESCALATES)
                .findFirst()
                .orElseThrow();
        now.updateAndGet(before -> before.plus(AFTER));

        assertThat(desk.deliver(escalates)).as("no receiver was notified yet").isInstanceOf(AttemptOutcome.Postponed.class);

        tell(Delivery.of(happens(EventKind.FAILOVER_STARTED, "a"), CRITICAL, mail));
        assertThat(desk.deliver(escalates)).isInstanceOf(AttemptOutcome.Postponed.class);
        now.updateAndGet(before -> before.plus(AFTER));
        assertThat(desk.deliver(escalates)).isInstanceOf(AttemptOutcome.Delivered.class);
    }
}
