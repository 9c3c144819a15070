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
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Simulates receiver outages of one or more days with a manual clock.
class LongReceiverOutageTest {

    private static final Instant BEGIN = Instant.parse("2026-11-23T04:00:00Z");
    private static final Duration STEP = Duration.ofSeconds(30);

    private Duration outage = Duration.ofHours(24);
    private final AtomicReference<Instant> now = new AtomicReference<>(BEGIN);
    private final List<String> attempted = new CopyOnWriteArrayList<>();
    private final List<String> delivered = new CopyOnWriteArrayList<>();
    private final List<String> dead = new CopyOnWriteArrayList<>();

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

    private final DeadLetterQueue deadLetters = new DeadLetterQueue() {
        @Override
        public boolean store(QueuedDelivery queued, String reason) {
            return dead.add(queued.id());
        }

        @Override
        public boolean publishFailureEvent(QueuedDelivery queued, String reason) {
            return true;
        }
    };

    private final DeliveryQueue queue = new DeliveryQueue(Duration.ofMinutes(2), CircuitBreaker.Rules.DEFAULT, 4);
    private OutcomeWriter writer;
    private Dispatcher dispatcher;

    @BeforeEach
    void setUp() {
        Database unconfigured = new Database(new PGSimpleDataSource());
        DisabledReceivers disabled = new DisabledReceivers(unconfigured);
        BufferedDeliveryLog outage = new BufferedDeliveryLog(new DeliveryLog(unconfigured, "test"), disabled, () -> {});
        writer = new OutcomeWriter(outage);
        writer.start();
        OutcomeRecorder recorder = new OutcomeRecorder(
                new OutcomeRecorder.Stores(outage, writer, disabled, new OffsetTracker(), clock),
                queue,
                new OutcomeRecorder.FailureRouting(
                        deadLetters,
                        () -> new ReceiverRegistry(Map.of(), Optional.empty(), Optional.empty()),
                        () -> new Routing(List.of())),
                new DeliveryMetrics(new SimpleMeterRegistry()));
        dispatcher = new Dispatcher(queue, this::deliver, recorder, RetrySchedule.DEFAULT, clock);
    }

    @AfterEach
    void stop() throws InterruptedException {
        writer.stop();
    }

    private AttemptOutcome deliver(Delivery delivery) {
        attempted.add(delivery.id());
        if (now.get().isBefore(BEGIN.plus(outage))) {
            return AttemptOutcome.Failed.because("connection refused");
        }
        delivered.add(delivery.id());
        return new AttemptOutcome.Delivered("HTTP 204");
    }

    private String enqueue(int number) {
        QueuedDelivery queued = new QueuedDelivery(
                Events.delivery(Events.failover("orders"), "all", ReceiverId.webhook("hook")),
                new EventPosition(0, number),
                DeliveryProgress.initial(now.get()));
        queue.add(queued);
        return queued.id();
    }

    private void advance(Duration time) {
        Instant end = now.get().plus(time);
        while (now.get().isBefore(end)) {
            dispatcher.dispatch();
            if (queue.inFlightCount() > 0) {
                await().pollInterval(Duration.ofMillis(1)).until(() -> queue.inFlightCount() == 0);
            }
            now.updateAndGet(before -> before.plus(STEP));
        }
    }

    @Test
    void deliversEverythingOnceAfterOneDayOutage() {
        String first = enqueue(1);
        advance(Duration.ofHours(10));
        String second = enqueue(2);
        advance(Duration.ofHours(13));
        String third = enqueue(3);
        advance(Duration.ofHours(30));

        assertThat(dead).isEmpty();
        assertThat(delivered).containsExactlyInAnyOrder(first, second, third);
        assertThat(queue.size()).isZero();
    }

    @Test
    void deadLettersExpiredDeliveriesAndDeliversTheRestOnce() {
        outage = Duration.ofDays(4);
        String first = enqueue(1);
        advance(Duration.ofHours(80));
        String second = enqueue(2);
        advance(Duration.ofHours(50));

        assertThat(dead).containsExactly(first);
        assertThat(delivered).containsExactly(second);
        assertThat(attempted.stream().filter(first::equals)).hasSize(12);
        assertThat(queue.size()).isZero();
    }
}
