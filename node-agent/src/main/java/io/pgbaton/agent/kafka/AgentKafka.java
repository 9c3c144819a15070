package io.pgbaton.agent.kafka;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.report.Reports;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.RecordSigning;
import io.pgbaton.kafka.SignatureViolations;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;

/// The agent's connection to Kafka. It works in the background, so that no caller blocks on Kafka.
public final class AgentKafka implements AutoCloseable {

    private final AgentConfig.Node node;
    private final AgentProducer producer;
    private final ReportSender reports;
    private final EventSender events;
    private final ClaimSender claims;
    private final ViewRequester views;
    private final DecisionReader decisions;
    private final TopicIdWatch topicId;
    private final Optional<RecordSigning> records;
    private final List<Thread> renewalThreads = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /// Takes ownership of `producer`, which may already be open.
    public AgentKafka(
            AgentConfig config,
            AgentProducer producer,
            LeaseState leases,
            DecisionReader.Listener listener,
            Clock clock) {
        KafkaEndpoint kafka = config.network().kafka();
        this.node = config.node();
        this.producer = producer;
        this.records = kafka.records();
        this.reports = new ReportSender(producer, kafka.bootstrapServers(), leases);
        this.events = new EventSender(producer, node, leases.durable(), listener::view, clock);
        this.claims = new ClaimSender(producer, leases, listener, node);
        this.views = new ViewRequester(node, listener::lacksView, this::sendRequest, clock);
        this.decisions = new DecisionReader(kafka, node.cluster(), AgentProducer.clientOf(node), listener, clock);
        this.topicId = new TopicIdWatch(kafka, AgentProducer.clientOf(node), reports, decisions);
    }

    /// Starts the heartbeat sender. Call this first, because the lease depends on it.
    public void startReports() {
        renewalThreads.add(Thread.ofPlatform().daemon().name("reports").start(reports));
    }

    public void startOthers(Scheduler scheduler) {
        threads.add(Thread.ofPlatform().daemon().name("events").start(events));
        renewalThreads.add(Thread.ofPlatform().daemon().name("claims").start(claims));
        threads.add(Thread.ofPlatform().daemon().name("decisions").start(decisions));
        scheduler.watch(1_000, "request the cluster's view", views::requestIfMissing);
        scheduler.watch(TopicIdWatch.CHECK_EVERY_MILLIS, "check the decision log's topic", topicId::update);
    }

    /// Sends without waiting for the result, because lost requests are repeated.
    private void sendRequest(Request request) {
        byte[] key = request.cluster().name().getBytes(StandardCharsets.UTF_8);
        CompletableFuture<Void> _ =
                producer.send(new ProducerRecord<>(Topic.REQUESTS.topicName(), key, JsonCodec.write(request)));
    }

    public Reports reports() {
        return reports;
    }

    public Events events() {
        return events;
    }

    /// Counters and gauges for the metrics endpoint.
    public record Statistics(
            long ackAgeMillis,
            long acknowledged,
            long failed,
            long eventsWaiting,
            long eventsDropped,
            long malformed,
            Map<SignatureViolations.Kind, Long> refused) {}

    public Statistics statistics() {
        return new Statistics(
                reports.ackAgeMillis(),
                reports.acknowledgedCount(),
                reports.failedCount(),
                events.pendingCount(),
                events.droppedCount(),
                decisions.malformedCount() + decisions.unknownCount(),
                records.map(signed -> signed.violations().counts()).orElse(Map.of()));
    }

    /// Flushes pending reports, then stops sending anything that renews the lease. Returns the threads to wait for.
    public List<Thread> stopRenewing(Duration timeout) {
        Pause.until(reports::isIdle, timeout, 5);
        renewalThreads.forEach(Thread::interrupt);
        return List.copyOf(renewalThreads);
    }

    /// Waits briefly for queued events before closing.
    @Override
    public void close() {
        Pause.until(() -> events.pendingCount() == 0, Duration.ofSeconds(2), 20);
        renewalThreads.forEach(Thread::interrupt);
        threads.forEach(Thread::interrupt);
        producer.close();
    }
}
