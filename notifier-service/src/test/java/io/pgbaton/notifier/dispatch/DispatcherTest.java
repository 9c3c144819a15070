package io.pgbaton.notifier.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.delivery.RetrySchedule;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests non-blocking delivery attempts.
class DispatcherTest implements DeliverySender, DeadLetterQueue {

    private static final AttemptOutcome DELIVERED = new AttemptOutcome.Delivered("HTTP 204");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Clock clock = Clock.fixed(Instant.parse("2026-11-23T04:00:00Z"), ZoneOffset.UTC);
    private final Map<String, CompletableFuture<AttemptOutcome>> started = new ConcurrentHashMap<>();
    private final DeliveryQueue queue = new DeliveryQueue(Duration.ofMinutes(2), CircuitBreaker.Rules.DEFAULT, 4);
    private final OffsetTracker offsets = new OffsetTracker();
    private OutcomeWriter writer;
    private Dispatcher dispatcher;

    @BeforeEach
    void setUp() {
        Database unconfigured = new Database(new PGSimpleDataSource());
        DisabledReceivers disabled = new DisabledReceivers(unconfigured);
        BufferedDeliveryLog unavailableLog =
                new BufferedDeliveryLog(new DeliveryLog(unconfigured, "test"), disabled, () -> {});
        writer = new OutcomeWriter(unavailableLog);
        writer.start();
        OutcomeRecorder recorder = new OutcomeRecorder(
                new OutcomeRecorder.Stores(unavailableLog, writer, disabled, offsets, clock),
                queue,
                new OutcomeRecorder.FailureRouting(
                        this,
                        () -> new ReceiverRegistry(Map.of(), Optional.empty(), Optional.empty()),
                        () -> new Routing(List.of())),
                new DeliveryMetrics(new SimpleMeterRegistry()));
        dispatcher = new Dispatcher(queue, this, recorder, RetrySchedule.DEFAULT, clock);
        offsets.assign(0, 0);
    }

    @AfterEach
    void stop() throws InterruptedException {
        writer.stop();
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> deliverAsync(Delivery delivery) {
        if (delivery.event().cluster().name().equals("broken")) {
            throw new IllegalStateException("simulated bug");
        }
        return Optional.of(started.computeIfAbsent(delivery.id(), _ -> new CompletableFuture<>()));
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery) {
        throw new AssertionError("Unexpected blocking attempt for " + delivery);
    }

    @Override
    public boolean store(QueuedDelivery queued, String reason) {
        throw new AssertionError(reason);
    }

    @Override
    public boolean publishFailureEvent(QueuedDelivery queued, String reason) {
        throw new AssertionError(reason);
    }

    private void succeed(String id) {
        Objects.requireNonNull(started.get(id), "the attempt was not started").complete(DELIVERED);
    }

    private String enqueue(String cluster, int offset) {
        QueuedDelivery queued = new QueuedDelivery(
                Events.delivery(Events.failover(cluster), "all", ReceiverId.webhook("hook")),
                new EventPosition(0, offset),
                DeliveryProgress.initial(clock.instant()));
        offsets.read(queued.position(), Set.of(queued.id()), clock.instant());
        queue.add(queued);
        return queued.id();
    }

    @Test
    void startsNextDeliveryAfterPreviousSucceeds() {
        String first = enqueue("orders", 0);
        String second = enqueue("orders", 1);
        dispatcher.dispatch();
        assertThat(started).containsOnlyKeys(first);

        succeed(first);
        dispatcher.dispatch();

        assertThat(started).containsOnlyKeys(first, second);
        await().atMost(TIMEOUT).until(() -> offsets.committableOffsets().equals(Map.of(0, 1L)));
    }

    @Test
    void internalErrorFailsOnlyItsOwnAttempt() {
        enqueue("broken", 0);
        String other = enqueue("orders", 1);
        dispatcher.dispatch();
        succeed(other);
        dispatcher.dispatch();

        await().atMost(TIMEOUT).until(() -> queue.inFlightCount() == 0);
        assertThat(queue.all())
                .singleElement()
                .satisfies(remaining -> assertThat(
                                Objects.requireNonNull(remaining.progress().last())
                                        .outcome()
                                        .reply())
                        .contains("simulated bug"));
        assertThat(offsets.committableOffsets()).containsEntry(0, 0L);
    }

    @Test
    void keepsDispatchingWhenOutcomeBufferIsFull() {
        int reserved = 0;
        while (writer.reserve()) {
            reserved++;
        }
        String first = enqueue("orders", 0);
        dispatcher.dispatch();
        succeed(first);
        String other = enqueue("billing", 1);

        dispatcher.dispatch();

        assertThat(reserved).isPositive();
        assertThat(started).containsKey(other);
    }

    @Test
    void recordsAttemptThatCompletesDuringShutdown() throws InterruptedException {
        String id = enqueue("orders", 0);
        dispatcher.start();
        await().atMost(TIMEOUT).until(() -> started.containsKey(id));
        Thread receiver = Thread.ofVirtual().start(() -> {
            await().atMost(TIMEOUT).until(() -> !dispatcher.isAlive());
            succeed(id);
        });

        dispatcher.stop();
        receiver.join();

        await().atMost(TIMEOUT).until(() -> offsets.committableOffsets().equals(Map.of(0, 1L)));
    }
}
