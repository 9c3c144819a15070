package io.pgbaton.agent.kafka;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.report.Reports;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.RefusedRecords;
import io.pgbaton.kafka.SignedRecords;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;

/// The agent's connection to Kafka. It runs six background threads, so that no other thread blocks on Kafka.
public final class AgentBus implements AutoCloseable {

    private final AgentConfig.Node node;
    private final AgentProducer producer;
    private final ReportSender reports;
    private final EventSender events;
    private final ClaimSender claims;
    private final ViewAsker views;
    private final DecisionReader decisions;
    private final TopicIdWatch topicId;
    private final Optional<SignedRecords> records;
    private final List<Thread> renewing = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /// Takes ownership of `producer`, which may already be open.
    public AgentBus(
            AgentConfig config,
            AgentProducer producer,
            LeaseState leases,
            DecisionReader.Reading reading,
            Clock clock) {
        BusAddress kafka = config.bus().kafka();
        this.node = config.node();
        this.producer = producer;
        this.records = kafka.records();
        this.reports = new ReportSender(producer, kafka.bootstrapServers(), leases);
        this.events = new EventSender(producer, node, leases.durable(), reading::view, clock);
        this.claims = new ClaimSender(producer, leases, reading, node);
        this.views = new ViewAsker(node, reading::lacksView, this::ask, clock);
        this.decisions = new DecisionReader(kafka, node.cluster(), AgentProducer.clientOf(node), reading, clock);
        this.topicId = new TopicIdWatch(kafka, AgentProducer.clientOf(node), reports, decisions);
    }

    /// Starts the heartbeat sender. Call this first, because the lease depends on it.
    public void startReports() {
        renewing.add(Thread.ofPlatform().daemon().name("reports").start(reports));
    }

    public void startOthers() {
        threads.add(Thread.ofPlatform().daemon().name("events").start(events));
        renewing.add(Thread.ofPlatform().daemon().name("claims").start(claims));
        threads.add(Thread.ofPlatform().daemon().name("decisions").start(decisions));
        threads.add(Thread.ofPlatform().daemon().name("views").start(views));
        threads.add(Thread.ofPlatform().daemon().name("topic id").start(topicId));
    }

    /// Sends without waiting for the result, because lost requests are repeated.
    private void ask(Request request) {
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
    public record Numbers(
            long ackAgeMillis,
            long acknowledged,
            long failed,
            long eventsWaiting,
            long eventsDropped,
            long malformed,
            Map<RefusedRecords.Kind, Long> refused) {}

    public Numbers numbers() {
        return new Numbers(
                reports.ackAgeMillis(),
                reports.acknowledgedCount(),
                reports.failedCount(),
                events.waiting(),
                events.droppedCount(),
                decisions.malformedCount() + decisions.unknownCount(),
                records.map(signed -> signed.refused().counts()).orElse(Map.of()));
    }

    /// Flushes pending reports, then stops sending anything that renews the lease. Returns the threads to wait for.
    public List<Thread> endRenewing(Duration patience) {
        Pause.until(reports::isIdle, patience, 5);
        renewing.forEach(Thread::interrupt);
        return List.copyOf(renewing);
    }

    /// Waits briefly for queued events before closing.
    @Override
    public void close() {
        Pause.until(() -> events.waiting() == 0, Duration.ofSeconds(2), 20);
        renewing.forEach(Thread::interrupt);
        threads.forEach(Thread::interrupt);
        producer.close();
    }
}
