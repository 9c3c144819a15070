package io.pgbaton.notifier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.notifier.alertmanager.SilenceMirror;
import io.pgbaton.notifier.config.NotifierConfig;
import io.pgbaton.notifier.config.SubscriptionsWatch;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.RetrySchedule;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DeliveryLogReader;
import io.pgbaton.notifier.deliverylog.DisabledEndpoints;
import io.pgbaton.notifier.deliverylog.OutcomeWriter;
import io.pgbaton.notifier.dispatch.Counters;
import io.pgbaton.notifier.dispatch.Courier;
import io.pgbaton.notifier.dispatch.DeliveryQueue;
import io.pgbaton.notifier.dispatch.Dispatcher;
import io.pgbaton.notifier.dispatch.Gauges;
import io.pgbaton.notifier.dispatch.OffsetTracker;
import io.pgbaton.notifier.dispatch.Outbox;
import io.pgbaton.notifier.dispatch.OutcomeRecorder;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incidentlog.IncidentBook;
import io.pgbaton.notifier.incidentlog.IncidentPlan;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.SharedAlerts;
import io.pgbaton.notifier.incidentlog.SilenceBook;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.kafka.BusWriter;
import io.pgbaton.notifier.kafka.DeadLetterTopic;
import io.pgbaton.notifier.kafka.EventLogTable;
import io.pgbaton.notifier.kafka.EventsReader;
import io.pgbaton.notifier.kafka.EventsSource;
import io.pgbaton.notifier.kafka.KafkaConnection;
import io.pgbaton.notifier.operate.Operations;
import io.pgbaton.notifier.paging.Batches;
import io.pgbaton.notifier.paging.Digests;
import io.pgbaton.notifier.paging.PageDesk;
import io.pgbaton.notifier.paging.Reminders;
import io.pgbaton.notifier.post.HttpSender;
import io.pgbaton.notifier.shared.SharedBook;
import io.pgbaton.service.SteadyClock;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/// Assembles and runs the delivery pipeline (reader → outbox → queue → dispatcher → outcome recorder) and the
/// housekeeping thread.
public final class Notifier {

    private static final Duration LONGEST_BREAK = Duration.ofMinutes(5);
    private static final int PRUNED_AT_ONCE = 5_000;

    private final EventsReader reader;
    private final Dispatcher dispatcher;
    private final DeliveryHousekeeping housekeeping;
    private final BufferedDeliveryLog deliveryLog;
    private final OutcomeWriter outcomes;
    private final HttpSender http;
    private final Operations operations;
    private final BusWriter writer;
    private final SilenceMirror mirror;

    /// External resources: the Kafka address, the history database with its migration, and the metrics registry.
    public record Resources(
            BusAddress bus, DataSource database, Runnable migration, MeterRegistry meters, String instance) {}

    public Notifier(NotifierConfig settings, Resources resources, SubscriptionsWatch subscriptions) {
        Clock clock = new SteadyClock();
        Database database = new Database(resources.database());
        DeliveryLog log = new DeliveryLog(database, resources.instance());
        DisabledEndpoints disabled = new DisabledEndpoints(database);
        OffsetTracker offsetTracker = new OffsetTracker();
        Counters counters = new Counters(resources.meters());
        DeliveryQueue queue = queue(settings.retry());
        // These use the system clock, because receivers and brokers compare the timestamps with their own clocks.
        KafkaConnection bus = new KafkaConnection(resources.bus(), settings.lookBack(), Clock.systemUTC());
        http = new HttpSender(settings.timeout(), Clock.systemUTC());
        writer = new BusWriter(bus);
        Transport transport = Transport.of(settings.timeout(), Clock.systemUTC(), new Transport.Ways(http, writer));

        deliveryLog = new BufferedDeliveryLog(log, disabled, resources.migration());
        outcomes = new OutcomeWriter(deliveryLog);
        OutcomeRecorder recorder = new OutcomeRecorder(
                new OutcomeRecorder.Stores(deliveryLog, outcomes, disabled, offsetTracker, clock),
                queue,
                new OutcomeRecorder.Others(
                        new DeadLetterTopic(Clock.systemUTC(), writer),
                        () -> subscriptions.inForce().directory(),
                        () -> subscriptions.inForce().routing()),
                counters);
        IncidentRules rules = new IncidentRules(
                settings.incident().grace(), settings.incident().settle());
        IncidentTable incidentTable = new IncidentTable(database);
        SilenceTable silenceTable = new SilenceTable(database);
        IncidentBook incidents = new IncidentBook(incidentTable, rules, deliveryLog);
        SilenceBook silences = new SilenceBook(silenceTable, deliveryLog);
        SharedBook shared = new SharedBook(database, deliveryLog, subscriptions, state(settings));
        operations = new Operations(shared, subscriptions::inForce, transport, log, incidentTable, silenceTable);
        Courier courier = new PageDesk(
                new Batches(subscriptions::inForce, transport),
                new PageDesk.Books(incidents, silences, new SharedAlerts(database, deliveryLog)),
                () -> subscriptions.inForce().routing(),
                clock);
        mirror = new SilenceMirror(() -> subscriptions.inForce().directory(), silenceTable, settings.timeout());
        Digests digests = new Digests(database, deliveryLog, subscriptions::inForce);
        Reminders reminders = new Reminders(incidents, silences, subscriptions::inForce, transport);
        dispatcher = new Dispatcher(queue, courier, recorder, schedule(settings.retry()), clock);
        Outbox outbox = new Outbox(
                new IncidentPlan(
                        incidents,
                        silences,
                        rules,
                        () -> subscriptions.inForce().routing()),
                deliveryLog,
                queue,
                offsetTracker,
                new Outbox.Limits(settings.memoryLimit(), clock));
        reader = new EventsReader(bus, outbox, offsetTracker, new EventLogTable(database, deliveryLog), counters);
        Gauges gauges = new Gauges(resources.meters(), queue, deliveryLog, clock);
        Gauge.builder("notifier.reader.holding", reader, it -> it.isHolding() ? 1 : 0)
                .description("1 while the in-memory delivery queue is full and event consumption is paused")
                .register(resources.meters());
        DeliveryLogReader questions = new DeliveryLogReader(resources.database());
        housekeeping = new DeliveryHousekeeping(
                deliveryLog,
                outbox,
                List.of(
                        new DeliveryHousekeeping.Chore(2, shared::look),
                        new DeliveryHousekeeping.Chore(2, subscriptions::look),
                        new DeliveryHousekeeping.Chore(
                                2,
                                () -> gauges.breakers(subscriptions
                                        .inForce()
                                        .directory()
                                        .endpoints()
                                        .keySet())),
                        new DeliveryHousekeeping.Chore(
                                2,
                                () -> queue.pace(
                                        subscriptions.inForce().directory().perSecond(), clock.instant())),
                        new DeliveryHousekeeping.Chore(1, reader::look),
                        new DeliveryHousekeeping.Chore(1, incidents::save),
                        new DeliveryHousekeeping.Chore(2, () -> silences.look(clock.instant())),
                        new DeliveryHousekeeping.Chore(rounds(settings.alerts().repeat()), reminders::begin),
                        new DeliveryHousekeeping.Chore(rounds(settings.alerts().silences()), mirror::begin),
                        new DeliveryHousekeeping.Chore(5, () -> digests.look(clock.instant())),
                        new DeliveryHousekeeping.Chore(10, () -> deliveryLog.renew(queue.all())),
                        new DeliveryHousekeeping.Chore(10, () -> gauges.look(questions, deliveryLog)),
                        new DeliveryHousekeeping.Chore(600, () -> {
                            deliveryLog.prune(settings.keep(), PRUNED_AT_ONCE);
                            incidents.prune(settings.keep(), PRUNED_AT_ONCE);
                        })));
    }

    private static Path state(NotifierConfig settings) {
        Path file = Path.of(settings.subscriptions()).toAbsolutePath();
        return settings.state().map(Path::of).orElseGet(() -> file.resolveSibling(""));
    }

    private static DeliveryQueue queue(NotifierConfig.Retry retry) {
        CircuitBreaker.Rules rules =
                new CircuitBreaker.Rules(retry.breakerFailures(), retry.breakerPause(), LONGEST_BREAK);
        return new DeliveryQueue(retry.holdBack(), rules, retry.perTarget());
    }

    /// Converts an interval to housekeeping rounds, which last one second each.
    private static int rounds(Duration every) {
        return (int) Math.max(1, every.toSeconds());
    }

    private static RetrySchedule schedule(NotifierConfig.Retry retry) {
        return new RetrySchedule(retry.waits(), retry.jitter());
    }

    /// Starts all threads. `events` is opened once the events topic exists.
    public void start(EventsSource events) {
        housekeeping.start();
        outcomes.start();
        dispatcher.start();
        reader.start(events);
    }

    /// Returns the operations that back the REST API.
    public Operations operations() {
        return operations;
    }

    /// Whether all worker threads are running.
    public boolean isAlive() {
        return reader.isAlive() && dispatcher.isAlive() && outcomes.isAlive() && housekeeping.isAlive();
    }

    /// Whether events are being consumed and the history database keeps up with them.
    public boolean isReady() {
        return reader.isReady() && !deliveryLog.isBehind();
    }

    public void stop() throws InterruptedException {
        reader.stop();
        dispatcher.stop();
        outcomes.stop();
        housekeeping.stop();
        deliveryLog.releaseAll();
        mirror.close();
        writer.close();
        http.close();
    }
}
