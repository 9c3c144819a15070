package io.pgbaton.notifier.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Progress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.RetrySchedule;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledEndpoints;
import io.pgbaton.notifier.deliverylog.OutcomeWriter;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.incident.EventPosition;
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
class DispatcherTest implements Courier, DeadLetterQueue {

    private static final AttemptOutcome DELIVERED = new AttemptOutcome.Delivered("HTTP 204");
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Clock clock = Clock.fixed(Instant.parse("2026-11-23T04:00:00Z"), ZoneOffset.UTC);
    private final Map<String, CompletableFuture<AttemptOutcome>> begun = new ConcurrentHashMap<>();
    private final DeliveryQueue queue = new DeliveryQueue(Duration.ofMinutes(2), CircuitBreaker.Rules.DEFAULT, 4);
    private final OffsetTracker offsets = new OffsetTracker();
    private OutcomeWriter writer;
    private Dispatcher dispatcher;

    @BeforeEach
    void putTogether() {
        Database nowhere = new Database(new PGSimpleDataSource());
        DisabledEndpoints disabled = new DisabledEndpoints(nowhere);
        BufferedDeliveryLog away = new BufferedDeliveryLog(new DeliveryLog(nowhere, "test"), disabled, () -> {});
        writer = new OutcomeWriter(away);
        writer.start();
        OutcomeRecorder recorder = new OutcomeRecorder(
                new OutcomeRecorder.Stores(away, writer, disabled, offsets, clock),
                queue,
                new OutcomeRecorder.Others(
                        this,
                        () -> new EndpointDirectory(Map.of(), Optional.empty(), Optional.empty()),
                        () -> new Routing(List.of())),
                new Counters(new SimpleMeterRegistry()));
        dispatcher = new Dispatcher(queue, this, recorder, RetrySchedule.DEFAULT, clock);
        offsets.begin(0, 0);
    }

    @AfterEach
    void stop() throws InterruptedException {
        writer.stop();
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> begin(Delivery delivery) {
        if (delivery.event().cluster().name().equals("broken")) {
            throw new IllegalStateException("simulated bug");
        }
        return Optional.of(begun.computeIfAbsent(delivery.id(), _ -> new CompletableFuture<>()));
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery) {
        throw new AssertionError("Unexpected blocking attempt for " + delivery);
    }

    @Override
    public boolean bury(QueuedDelivery queued, String why) {
        throw new AssertionError(why);
    }

    @Override
    public void announce(QueuedDelivery queued, String why) {
        throw new AssertionError(why);
    }

    private void arrives(String id) {
        Objects.requireNonNull(begun.get(id), "the attempt was not started").complete(DELIVERED);
    }

    private String happens(String cluster, int offset) {
        QueuedDelivery queued = new QueuedDelivery(
                Events.delivery(Events.failover(cluster), "all", Target.webhook("hook")),
                new EventPosition(0, offset),
                Progress.fresh(clock.instant()));
        offsets.read(queued.position(), Set.of(queued.id()), clock.instant());
        queue.add(queued);
        return queued.id();
    }

    @Test
    void startsNextDeliveryAfterPreviousSucceeds() {
        String first = happens("orders", 0);
        String second = happens("orders", 1);
        dispatcher.begin();
        assertThat(begun).containsOnlyKeys(first);

        arrives(first);
        dispatcher.begin();

        assertThat(begun).containsOnlyKeys(first, second);
        await().atMost(PATIENCE).until(() -> offsets.marks().equals(Map.of(0, 1L)));
    }

    @Test
    void internalErrorFailsOnlyItsOwnAttempt() {
        happens("broken", 0);
        String other = happens("orders", 1);
        dispatcher.begin();
        arrives(other);
        dispatcher.begin();

        await().atMost(PATIENCE).until(() -> queue.busy() == 0);
        assertThat(queue.all())
                .singleElement()
                .satisfies(left -> assertThat(
                                Objects.requireNonNull(left.progress().last())
                                        .outcome()
                                        .reply())
                        .contains("simulated bug"));
        assertThat(offsets.marks()).containsEntry(0, 0L);
    }

    @Test
    void keepsDispatchingWhenOutcomeBufferIsFull() {
        int reserved = 0;
        while (writer.reserve()) {
            reserved++;
        }
        String first = happens("orders", 0);
        dispatcher.begin();
        arrives(first);
        String other = happens("billing", 1);

        dispatcher.begin();

        assertThat(reserved).isPositive();
        assertThat(begun).containsKey(other);
    }

    @Test
    void recordsAttemptThatCompletesDuringShutdown() throws InterruptedException {
        String id = happens("orders", 0);
        dispatcher.start();
        await().atMost(PATIENCE).until(() -> begun.containsKey(id));
        Thread receiver = Thread.ofVirtual().start(() -> {
            await().atMost(PATIENCE).until(() -> !dispatcher.isAlive());
            arrives(id);
        });

        dispatcher.stop();
        receiver.join();

        await().atMost(PATIENCE).until(() -> offsets.marks().equals(Map.of(0, 1L)));
    }
}
