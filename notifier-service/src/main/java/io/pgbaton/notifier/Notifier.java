package io.pgbaton.notifier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaAvailability;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.notifier.config.NotifierConfig;
import io.pgbaton.notifier.config.SubscriptionStore;
import io.pgbaton.notifier.config.SubscriptionsReloader;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.RetrySchedule;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DeliveryLogReader;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import io.pgbaton.notifier.deliverylog.OutcomeWriter;
import io.pgbaton.notifier.dispatch.DeliveryGauges;
import io.pgbaton.notifier.dispatch.DeliveryMetrics;
import io.pgbaton.notifier.dispatch.DeliveryQueue;
import io.pgbaton.notifier.dispatch.DeliverySender;
import io.pgbaton.notifier.dispatch.Dispatcher;
import io.pgbaton.notifier.dispatch.OffsetTracker;
import io.pgbaton.notifier.dispatch.Outbox;
import io.pgbaton.notifier.dispatch.OutcomeRecorder;
import io.pgbaton.notifier.grouping.AlertGrouper;
import io.pgbaton.notifier.grouping.AlertResender;
import io.pgbaton.notifier.grouping.BatchingSender;
import io.pgbaton.notifier.grouping.DigestScheduler;
import io.pgbaton.notifier.httpclient.HttpSender;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incidentlog.GroupedAlertStore;
import io.pgbaton.notifier.incidentlog.IncidentDeliveryPlanner;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.incidentlog.SilenceTracker;
import io.pgbaton.notifier.kafka.DeadLetterTopic;
import io.pgbaton.notifier.kafka.EventLogTable;
import io.pgbaton.notifier.kafka.EventsReader;
import io.pgbaton.notifier.kafka.EventsSource;
import io.pgbaton.notifier.kafka.KafkaConnection;
import io.pgbaton.notifier.kafka.KafkaRecordWriter;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.alertmanager.SilenceSynchronizer;
import io.pgbaton.service.HealthGauges;
import io.pgbaton.service.SteadyClock;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/// Assembles and runs the delivery pipeline (reader → outbox → queue → dispatcher → outcome recorder) and the
/// housekeeping thread.
public final class Notifier {

    private static final Duration MAX_BREAKER_PAUSE = Duration.ofMinutes(5);
    private static final int PRUNE_BATCH_SIZE = 5_000;

    private final EventsReader reader;
    private final Dispatcher dispatcher;
    private final DeliveryHousekeeping housekeeping;
    private final BufferedDeliveryLog deliveryLog;
    private final OutcomeWriter outcomes;
    private final HttpSender http;
    private final NotifierOperations operations;
    private final KafkaRecordWriter writer;
    private final KafkaAvailability probe;

    /// External resources: the Kafka address, the history database with its migration, and the metrics registry.
    public record Resources(
            KafkaEndpoint bus, DataSource database, Runnable migration, MeterRegistry meters, String instance) {}

    public Notifier(NotifierConfig settings, Resources resources, SubscriptionsReloader subscriptions) {
        Clock clock = new SteadyClock();
        Database database = new Database(resources.database());
        DeliveryLog log = new DeliveryLog(database, resources.instance());
        DisabledReceivers disabled = new DisabledReceivers(database);
        OffsetTracker offsetTracker = new OffsetTracker();
        DeprecatedMetrics.mirror(resources.meters());
        DeliveryMetrics counters = new DeliveryMetrics(resources.meters());
        DeliveryQueue queue = queue(settings.retry());
        // These use the system clock, because receivers and brokers compare the timestamps with their own clocks.
        KafkaConnection bus = new KafkaConnection(resources.bus(), settings.lookBack(), Clock.systemUTC());
        http = new HttpSender(settings.timeout(), Clock.systemUTC());
        writer = new KafkaRecordWriter(bus);
        DeliveryTransport transport = DeliveryTransport.of(
                settings.timeout(), Clock.systemUTC(), new DeliveryTransport.Clients(http, writer));

        deliveryLog = new BufferedDeliveryLog(log, disabled, resources.migration());
        outcomes = new OutcomeWriter(deliveryLog);
        OutcomeRecorder recorder = new OutcomeRecorder(
                new OutcomeRecorder.Stores(deliveryLog, outcomes, disabled, offsetTracker, clock),
                queue,
                new OutcomeRecorder.FailureRouting(
                        new DeadLetterTopic(Clock.systemUTC(), writer),
                        () -> subscriptions.current().directory(),
                        () -> subscriptions.current().routing()),
                counters);
        IncidentRules rules = new IncidentRules(
                settings.incident().grace(), settings.incident().settle());
        IncidentTable incidentTable = new IncidentTable(database);
        SilenceTable silenceTable = new SilenceTable(database);
        IncidentTracker incidents = new IncidentTracker(incidentTable, rules, deliveryLog);
        SilenceTracker silences = new SilenceTracker(silenceTable, deliveryLog);
        SubscriptionStore shared =
                new SubscriptionStore(database, deliveryLog, subscriptions, stateDirectory(settings));

        DeliverySender sender = new AlertGrouper(
                new BatchingSender(subscriptions::current, transport),
                incidents,
                silences,
                new GroupedAlertStore(database, deliveryLog),
                () -> subscriptions.current().routing(),
                clock);
        SilenceSynchronizer mirror = new SilenceSynchronizer(
                () -> subscriptions.current().directory(),
                silenceTable,
                http,
                subscriptions.current().masker());
        DigestScheduler digests = new DigestScheduler(database, deliveryLog, subscriptions::current);
        AlertResender reminders = new AlertResender(incidents, silences, subscriptions::current, transport);
        dispatcher = new Dispatcher(queue, sender, recorder, schedule(settings.retry()), clock);
        Outbox outbox = new Outbox(
                new IncidentDeliveryPlanner(
                        incidents,
                        silences,
                        rules,
                        () -> subscriptions.current().routing()),
                deliveryLog,
                queue,
                offsetTracker,
                new Outbox.Limits(settings.memoryLimit(), clock));
        operations = new NotifierOperations(
                shared, subscriptions::current, transport, log, incidentTable, silenceTable, outbox);
        probe = new KafkaAvailability(resources.bus(), Topic.EVENTS.topicName());
        KafkaOutageReporter outages = new KafkaOutageReporter(probe, incidents, deliveryLog, outbox);
        DeadMansSwitch heartbeat = new DeadMansSwitch(subscriptions::current, http, this::isReady);
        reader = new EventsReader(bus, outbox, offsetTracker, new EventLogTable(database, deliveryLog), counters);
        DeliveryGauges gauges = new DeliveryGauges(resources.meters(), queue, deliveryLog, clock);
        Gauge.builder("notifier.reader.holding", reader, it -> it.isBackpressured() ? 1 : 0)
                .description("1 while the in-memory delivery queue is full and event consumption is paused")
                .register(resources.meters());
        Gauge.builder(
                        "notifier.alertmanager.active",
                        () -> subscriptions
                                        .current()
                                        .routing()
                                        .alertmanagersOfAllWarnings()
                                        .anyMatch(gauges::isWorking)
                                ? 1
                                : 0)
                .description("1 while a working Alertmanager receiver is subscribed to all warnings of all clusters")
                .register(resources.meters());
        DeliveryLogReader logReader = new DeliveryLogReader(resources.database());
        housekeeping = new DeliveryHousekeeping(
                deliveryLog,
                outbox,
                List.of(
                        new DeliveryHousekeeping.PeriodicTask(2, shared::synchronize),
                        new DeliveryHousekeeping.PeriodicTask(2, subscriptions::reload),
                        new DeliveryHousekeeping.PeriodicTask(
                                2,
                                () -> gauges.breakers(subscriptions
                                        .current()
                                        .directory()
                                        .endpoints()
                                        .keySet())),
                        new DeliveryHousekeeping.PeriodicTask(
                                2,
                                () -> queue.setRateLimits(
                                        subscriptions.current().directory().perSecond(), clock.instant())),
                        new DeliveryHousekeeping.PeriodicTask(1, reader::commitOffsets),
                        new DeliveryHousekeeping.PeriodicTask(1, incidents::save),
                        new DeliveryHousekeeping.PeriodicTask(1, outages::check),
                        new DeliveryHousekeeping.PeriodicTask(1, () -> heartbeat.sendIfDue(clock.instant())),
                        new DeliveryHousekeeping.PeriodicTask(2, () -> silences.synchronize(clock.instant())),
                        new DeliveryHousekeeping.PeriodicTask(
                                rounds(settings.alerts().repeat()), reminders::resendAsync),
                        new DeliveryHousekeeping.PeriodicTask(
                                rounds(settings.alerts().silences()), mirror::synchronizeAsync),
                        new DeliveryHousekeeping.PeriodicTask(5, () -> digests.queueDueDigests(clock.instant())),
                        new DeliveryHousekeeping.PeriodicTask(10, () -> deliveryLog.renew(queue.all())),
                        new DeliveryHousekeeping.PeriodicTask(10, () -> gauges.refreshBacklog(logReader, deliveryLog)),
                        new DeliveryHousekeeping.PeriodicTask(600, () -> {
                            deliveryLog.prune(settings.keep(), PRUNE_BATCH_SIZE);
                            incidents.prune(settings.keep(), PRUNE_BATCH_SIZE);
                        })));
        HealthGauges.register(resources.meters(), "notifier", this::isReady, probe);
    }

    private static Path stateDirectory(NotifierConfig settings) {
        Path file = Path.of(settings.subscriptions()).toAbsolutePath();
        return settings.state().map(Path::of).orElseGet(() -> file.resolveSibling(""));
    }

    private static DeliveryQueue queue(NotifierConfig.Retry retry) {
        CircuitBreaker.Rules rules =
                new CircuitBreaker.Rules(retry.breakerFailures(), retry.breakerPause(), MAX_BREAKER_PAUSE);
        return new DeliveryQueue(retry.holdBack(), rules, retry.perTarget());
    }

    /// Converts an interval to housekeeping rounds, which last one second each.
    private static int rounds(Duration interval) {
        return (int) Math.max(1, interval.toSeconds());
    }

    static RetrySchedule schedule(NotifierConfig.Retry retry) {
        return new RetrySchedule(retry.waits(), retry.jitter());
    }

    /// Starts all threads. `events` is opened once the events topic exists.
    public void start(EventsSource events) {
        housekeeping.start();
        outcomes.start();
        dispatcher.start();
        reader.start(events);
        probe.start();
    }

    /// Returns the operations that back the REST API.
    public NotifierOperations operations() {
        return operations;
    }

    /// Whether all worker threads are running.
    public boolean isAlive() {
        return reader.isAlive() && dispatcher.isAlive() && outcomes.isAlive() && housekeeping.isAlive();
    }

    /// Whether events are being consumed and the history database keeps up with them.
    public boolean isReady() {
        return isAlive() && probe.problem().isEmpty() && reader.isReady() && !deliveryLog.isBehind();
    }

    public void stop() throws InterruptedException {
        probe.close();
        reader.stop();
        dispatcher.stop();
        outcomes.stop();
        housekeeping.stop();
        deliveryLog.releaseAll();

        writer.close();
        http.close();
    }
}
