package io.pgbaton.failover.instance;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.kafka.DeferredRecords;
import io.pgbaton.failover.kafka.KafkaBackoff;
import io.pgbaton.failover.kafka.KafkaSettings;
import io.pgbaton.failover.kafka.KafkaStatus;
import io.pgbaton.failover.kafka.NonTransactionalSender;
import io.pgbaton.failover.kafka.RecordDecoder;
import io.pgbaton.failover.kafka.TopicSetup;
import io.pgbaton.failover.kafka.TopicWatch;
import io.pgbaton.failover.kafka.TransactionalJournal;
import io.pgbaton.failover.run.DecisionLoop;
import io.pgbaton.failover.run.ExplanationStore;
import io.pgbaton.failover.run.Inbound;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.run.RequestLedger;
import io.pgbaton.kafka.ClockWatch;
import io.pgbaton.kafka.KafkaAvailability;
import io.pgbaton.topics.TopicSurvey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The decision thread, which reads from Kafka, decides and writes. It retries while Kafka is unavailable and runs
/// until it is closed.
public final class FailoverThread implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverThread.class);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(20);
    /// Used while a transaction is in progress, because its completion does not wake up the poll.
    private static final Duration SHORT_POLL_TIMEOUT = Duration.ofMillis(2);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final KafkaSettings settings;
    private final FailoverRules rules;
    private final Meters meters;
    private final RequestLedger ledger = new RequestLedger();
    private final ExplanationStore explanations = new ExplanationStore();
    private final RecordDecoder decoder = new RecordDecoder();
    private final NonTransactionalSender sender;
    private final TopicWatch topics;
    private final DeferredRecords backlog;
    private final InstantSource clock;
    private final Overload overload = new Overload();
    private final Thread thread;
    private final KafkaAvailability kafka;
    private volatile @Nullable DecisionLoop fleet;
    private volatile @Nullable KafkaRecordSource bus;
    private volatile @Nullable TransactionalJournal activeJournal;
    private volatile boolean caughtUp;
    private volatile long lastTurnNanos;

    public FailoverThread(KafkaSettings settings, FailoverRules rules, Meters meters, Origin origin) {
        this.settings = settings;
        this.rules = rules;
        this.meters = meters;
        this.clock = origin.clock();
        this.sender = new NonTransactionalSender(settings, origin.writer());
        this.topics = new TopicWatch(settings, rules.lease());
        this.kafka = new KafkaAvailability(settings.bus(), Topic.DECISIONS.topicName());
        this.backlog = new DeferredRecords(settings, topics);
        this.thread = Thread.ofPlatform().name("pgbaton-failover").unstarted(this::run);
    }

    /// The wall clock and the unique name of this service process.
    public record Origin(InstantSource clock, String writer) {}

    public void start() {
        topics.start();
        kafka.start();
        thread.start();
    }

    private void run() {
        KafkaBackoff backoff = new KafkaBackoff(settings.bootstrapServers());
        while (!Thread.currentThread().isInterrupted()) {
            try {
                runOnce(backoff);
            } catch (InterruptedException | InterruptException _) {
                Thread.currentThread().interrupt();
            } catch (WakeupException _) {
                caughtUp = false;
                LOG.warn("The clock was set back; reloading state from Kafka");
            } catch (KafkaException | ExecutionException | IllegalStateException e) {
                caughtUp = false;
                try {
                    backoff.afterFailure("failed to start reading", e);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private void runOnce(KafkaBackoff backoff) throws InterruptedException, ExecutionException {
        KafkaRecordSource.Parameters shape = prepare();
        backoff.reset();
        caughtUp = false;
        ledger.readAgain();
        try (TransactionalJournal journal = new TransactionalJournal(settings, backlog);
                KafkaRecordSource opened = new KafkaRecordSource(shape, decoder, journal, meters)) {
            opened.open(clock.millis());
            DecisionLoop run = new DecisionLoop(
                    rules,
                    new DecisionLoop.Ports(opened, journal, sender, meters),
                    new DecisionLoop.ReadModels(ledger, explanations));
            fleet().ifPresent(previous -> run.remember(previous.views()));
            fleet = run;
            bus = opened;
            activeJournal = journal;
            loop(opened, run);
        } finally {
            bus = null;
            activeJournal = null;
        }
    }

    private KafkaRecordSource.Parameters prepare() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(settings.admin());
                var _ = ClockWatch.of(admin)) {
            TopicSetup setup = new TopicSetup(admin, settings);
            // running agents have cached the partition count, so a new log gets the previous one
            int partitions = setup.count(topics.partitions().orElse(settings.partitions()));
            TopicSurvey found = setup.ensure(partitions);
            Optional<String> newLog = topics.newLogIn(found);
            if (newLog.isPresent()) {
                LOG.warn(
                        "Kafka has a new log: {}. Reconnecting and restoring the cluster views (docs/troubleshooting/kafka-outage.md).",
                        newLog.get());
                sender.reconnect();
            }
            topics.keep(found);
            BrokerLimits limits = BrokerLimits.of(admin);
            limits.hints(rules.lease()).forEach(LOG::info);
            return new KafkaRecordSource.Parameters(
                    settings, partitions, limits.session(rules.lease()), rules.lease(), topics);
        }
    }

    private void loop(KafkaRecordSource bus, DecisionLoop run) {
        MonotonicTime started = new MonotonicTime(System.nanoTime());
        MonotonicTime last = new MonotonicTime(System.nanoTime());
        while (!Thread.currentThread().isInterrupted()) {
            if (topics.hasNewLog()) {
                caughtUp = false;
                return;
            }
            List<Inbound> inbound =
                    bus.poll(run.isWriting() || run.hasDueDecisions() ? SHORT_POLL_TIMEOUT : POLL_TIMEOUT);
            DecisionTime now = new DecisionTime(new MonotonicTime(System.nanoTime()), clock.instant());
            Duration stall = now.moment().since(last);
            if (stall.compareTo(rules.lease()) >= 0) {
                caughtUp = false;
                LOG.warn("Decision loop stalled for {} ms; reloading state from Kafka", stall.toMillis());
                return;
            }
            last = now.moment();
            lastTurnNanos = last.nanos();
            bus.introduction().ifPresent(sender::send);
            inbound.forEach(each -> run.read(each, now.moment()));
            run.turn(now);
            overload.update(bus.maxLag());
            if (!caughtUp && bus.isCaughtUp()) {
                caughtUp = true;
                LOG.info(
                        "Caught up with the decision log at {} in {} ms: {} clusters",
                        settings.bootstrapServers(),
                        now.moment().since(started).toMillis(),
                        run.size());
            }
        }
    }

    public Optional<DecisionLoop> fleet() {
        return Optional.ofNullable(fleet);
    }

    public RequestLedger ledger() {
        return ledger;
    }

    public ExplanationStore explanations() {
        return explanations;
    }

    public NonTransactionalSender sender() {
        return sender;
    }

    public RecordDecoder decoder() {
        return decoder;
    }

    public boolean isAlive() {
        return thread.isAlive();
    }

    /// The partitions that this instance owns.
    public OwnershipStatus ownership() {
        KafkaRecordSource open = bus;
        return open == null ? OwnershipStatus.NONE : open.ownership();
    }

    /// How long the oldest unread heartbeat has been waiting.
    public Duration lag() {
        return overload.lag();
    }

    /// The Kafka problems that this instance has detected.
    public KafkaStatus kafkaStatus() {
        TransactionalJournal journal = activeJournal;
        return topics.condition(journal == null ? Map.of() : journal.failures(), backlog.size());
    }

    /// The number of clusters whose agents are bound to a term but which have no view in the decision log.
    public int awaitingRestore() {
        return fleet().filter(_ -> caughtUp).map(DecisionLoop::awaitingRestore).orElse(0);
    }

    /// Everything that prevents or delays failovers, one line each.
    public List<String> problems() {
        List<String> problems = new ArrayList<>(kafkaStatus().problems());
        kafka.problem().ifPresent(problems::addFirst);
        overload.problem().ifPresent(problems::add);
        if (isStalled()) {
            problems.add(
                    "The decision loop is stalled, so its clusters cannot fail over. Restart the failover service.");
        }
        int awaiting = awaitingRestore();
        if (awaiting > 0) {
            problems.add((awaiting == 1 ? "1 cluster has" : awaiting + " clusters have")
                    + " no view in the decision log and cannot fail over. The failover service is waiting for the"
                    + " agents' stored views. If this persists, see docs/troubleshooting/kafka-outage.md.");
        }
        return problems;
    }

    /// Whether this instance owns `cluster`.
    public boolean owns(ClusterId cluster) {
        KafkaRecordSource open = bus;
        return open != null && open.owns(cluster);
    }

    /// Whether the decision log has been read, so that this instance can accept requests for any cluster.
    public boolean isCaughtUp() {
        return caughtUp && thread.isAlive();
    }

    /// Whether this instance can make and store decisions for all of its partitions. An instance without partitions
    /// is ready if the other instances own them all.
    public boolean isReady() {
        return isCaughtUp()
                && ownership().isSettled()
                && !kafkaStatus().stopsDecisions()
                && overload.problem().isEmpty()
                && kafka.problem().isEmpty()
                && !isStalled();
    }

    private boolean isStalled() {
        return caughtUp
                && System.nanoTime() - lastTurnNanos
                        > rules.lease().multipliedBy(3).toNanos();
    }

    public KafkaAvailability kafka() {
        return kafka;
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            // join fails on a thread that was never started
            if (thread.isAlive()) {
                thread.join(SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        sender.close();
        backlog.close();
        topics.close();
        kafka.close();
    }
}
