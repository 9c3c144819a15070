package io.pgbaton.notifier.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import io.pgbaton.notifier.deliverylog.OutcomeWriter;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.route.Routing;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests permanently failed deliveries while writes to Kafka fail.
class OutcomeRecorderTest implements DeadLetterQueue {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");

    private final DeliveryQueue queue = new DeliveryQueue(Duration.ofMinutes(2), CircuitBreaker.Rules.DEFAULT, 4);
    private final List<String> deadLetters = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private boolean acceptsDeadLetters = true;
    private boolean acceptsEvents = true;
    private OutcomeWriter writer;
    private OutcomeRecorder recorder;

    @BeforeEach
    void queueOneDelivery() {
        Database unconfigured = new Database(new PGSimpleDataSource());
        DisabledReceivers disabled = new DisabledReceivers(unconfigured);
        BufferedDeliveryLog log = new BufferedDeliveryLog(new DeliveryLog(unconfigured, "test"), disabled, () -> {});
        writer = new OutcomeWriter(log);
        writer.start();
        recorder = new OutcomeRecorder(
                new OutcomeRecorder.Stores(
                        log, writer, disabled, new OffsetTracker(), Clock.fixed(NOW, ZoneOffset.UTC)),
                queue,
                new OutcomeRecorder.FailureRouting(
                        this,
                        () -> new ReceiverRegistry(Map.of(), Optional.empty(), Optional.empty()),
                        () -> new Routing(List.of())),
                new DeliveryMetrics(new SimpleMeterRegistry()));
        queue.add(new QueuedDelivery(
                Events.delivery(Events.failover("orders"), "all", ReceiverId.webhook("hook")),
                new EventPosition(0, 0),
                DeliveryProgress.initial(NOW)));
    }

    @AfterEach
    void stop() throws InterruptedException {
        writer.stop();
    }

    @Override
    public boolean store(QueuedDelivery queued, String reason) {
        return acceptsDeadLetters && deadLetters.add(reason);
    }

    @Override
    public boolean publishFailureEvent(QueuedDelivery queued, String reason) {
        return acceptsEvents && events.add(reason);
    }

    @Test
    void keepsTheDeliveryUntilItsFailureIsReported() {
        acceptsEvents = false;
        recorder.giveUp(next(), "HTTP 422");
        assertThat(queue.size()).isOne();

        acceptsEvents = true;
        recorder.deadLetter(next());

        assertThat(events).containsExactly("HTTP 422");
        assertThat(queue.size()).isZero();
    }

    @Test
    void reportsNoFailureBeforeTheDeadLetterIsStored() {
        acceptsDeadLetters = false;
        recorder.giveUp(next(), "HTTP 422");
        assertThat(events).isEmpty();

        acceptsDeadLetters = true;
        recorder.deadLetter(next());

        assertThat(deadLetters).containsExactly("HTTP 422");
        assertThat(events).containsExactly("HTTP 422");
    }

    @Test
    void retryForADisabledReceiverEmitsNoEvent() {
        acceptsDeadLetters = false;
        recorder.deadLetter(next());

        acceptsDeadLetters = true;
        recorder.deadLetter(next());

        assertThat(deadLetters).containsExactly("the receiver is disabled (410 Gone)");
        assertThat(events).isEmpty();
        assertThat(queue.size()).isZero();
    }

    private QueuedDelivery next() {
        return queue.takeDue(NOW.plus(Duration.ofMinutes(1))).getFirst();
    }
}
