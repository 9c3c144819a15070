package io.pgbaton.notifier.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.Attempt;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentTransition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DeliveryQueueTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final ReceiverId HOOK = ReceiverId.webhook("hook");
    private static final ReceiverId MAIL = ReceiverId.mail("dba@example.com");
    private static final AttemptOutcome FAILED = AttemptOutcome.Failed.because("HTTP 500");

    private final DeliveryQueue queue = new DeliveryQueue(
            Duration.ofMinutes(2), new CircuitBreaker.Rules(2, Duration.ofSeconds(10), Duration.ofMinutes(1)), 2);

    private static QueuedDelivery queued(String cluster, ReceiverId to, long offset) {
        ClusterEvent event = Events.failover(cluster);
        return new QueuedDelivery(
                Events.delivery(event, "all", to), new EventPosition(0, offset), DeliveryProgress.initial(NOW));
    }

    private QueuedDelivery added(String cluster, ReceiverId to, long offset) {
        QueuedDelivery queued = queued(cluster, to, offset);
        queue.add(queued);
        return queued;
    }

    private static QueuedDelivery failedUntil(QueuedDelivery queued, Instant due) {
        return queued.with(queued.progress().withAttempt(new Attempt(1, NOW, FAILED, Duration.ZERO), due));
    }

    @Test
    void sendsLaneOneAtATimeInEventOrder() {
        QueuedDelivery second = added("orders", HOOK, 2);
        QueuedDelivery first = added("orders", HOOK, 1);

        assertThat(queue.takeDue(NOW)).containsExactly(first);
        assertThat(queue.takeDue(NOW)).isEmpty();
        queue.done(first);
        assertThat(queue.takeDue(NOW)).containsExactly(second);
    }

    @Test
    void sendsNoDeliveryOfABatchBeforeAllAreQueued() {
        List<QueuedDelivery> inOrder = LongStream.range(0, 20_000)
                .mapToObj(offset -> queued("orders", HOOK, offset))
                .toList();

        CompletableFuture<Void> adding = CompletableFuture.runAsync(() -> queue.addAll(inOrder.reversed()));
        List<QueuedDelivery> taken = new ArrayList<>();
        while (!adding.isDone()) {
            taken.addAll(queue.takeDue(NOW));
        }
        adding.join();
        taken.addAll(queue.takeDue(NOW));

        assertThat(taken).containsExactly(inOrder.getFirst());
    }

    @Test
    void receiversDoNotBlockEachOther() {
        QueuedDelivery stuck = added("orders", HOOK, 1);
        QueuedDelivery mail = added("orders", MAIL, 1);

        assertThat(queue.takeDue(NOW)).containsExactlyInAnyOrder(stuck, mail);
    }

    @Test
    void limitsConcurrencyPerReceiver() {
        added("a", HOOK, 1);
        added("b", HOOK, 2);
        added("c", HOOK, 3);

        assertThat(queue.takeDue(NOW)).hasSize(2);
        assertThat(queue.takeDue(NOW)).isEmpty();
    }

    @Test
    void failedDeliveryBlocksLaneOnlyForHoldBack() {
        QueuedDelivery first = added("orders", HOOK, 1);
        QueuedDelivery second = added("orders", HOOK, 2);
        queue.takeDue(NOW);
        queue.requeue(failedUntil(first, NOW.plus(Duration.ofHours(1))));

        assertThat(queue.takeDue(NOW.plusSeconds(119))).isEmpty();
        assertThat(queue.takeDue(NOW.plusSeconds(120))).containsExactly(second);
    }

    @Test
    void opensBreakerAndThenSendsOneProbe() {
        List<QueuedDelivery> queuedDeliveries = List.of(added("a", HOOK, 1), added("b", HOOK, 2), added("c", HOOK, 3));
        for (QueuedDelivery queued : queue.takeDue(NOW)) {
            queue.attempted(queued, FAILED, NOW);
            queue.requeue(queued);
        }

        assertThat(queue.isOpen(HOOK, NOW)).isTrue();
        assertThat(queue.takeDue(NOW.plusSeconds(9))).isEmpty();
        assertThat(queue.takeDue(NOW.plusSeconds(10))).hasSize(1).isSubsetOf(queuedDeliveries);
        assertThat(queue.takeDue(NOW.plusSeconds(10))).isEmpty();
    }

    @Test
    void ignoresDuplicateDelivery() {
        QueuedDelivery queued = added("orders", HOOK, 1);

        assertThat(queue.add(queued)).isFalse();
        assertThat(queue.size()).isEqualTo(1);
    }

    @Test
    void doesNotWithdrawInFlightDelivery() {
        QueuedDelivery first = added("orders", HOOK, 1);
        QueuedDelivery second = added("orders", HOOK, 2);
        queue.takeDue(NOW);

        assertThat(queue.withdraw(HOOK)).containsExactly(second);
        assertThat(queue.all()).containsExactly(first);
    }

    @Test
    void resolutionNeverOvertakesAlert() {
        QueuedDelivery opens = ofIncident("inc_1", 1);
        QueuedDelivery resolves = ofIncident("inc_1", 2);
        QueuedDelivery other = ofIncident("inc_2", 3);
        queue.takeDue(NOW);
        queue.requeue(failedUntil(opens, NOW.plus(Duration.ofHours(1))));

        assertThat(queue.takeDue(NOW.plusSeconds(120))).containsExactly(other);
        queue.done(other);
        assertThat(queue.takeDue(NOW.plusSeconds(1200))).isEmpty();
        queue.done(opens);
        assertThat(queue.takeDue(NOW.plusSeconds(1200))).containsExactly(resolves);
    }

    @Test
    void deliveryThatIsNotDueDoesNotBlockLane() {
        QueuedDelivery later = ofIncident("inc_1", 1);
        queue.done(later);
        queue.add(later.with(DeliveryProgress.initial(NOW.plusSeconds(60))));
        QueuedDelivery other = ofIncident("inc_2", 2);

        assertThat(queue.takeDue(NOW)).containsExactly(other);
    }

    @Test
    void postponedDeliveryDoesNotBlockLaneAfterFailure() {
        QueuedDelivery consequence = ofIncident("inc_1", 1);
        queue.takeDue(NOW);
        QueuedDelivery failed = failedUntil(consequence, NOW.plusSeconds(5));
        queue.requeue(failed.with(failed.progress().postponed(NOW.plusSeconds(30))));
        QueuedDelivery cause = ofIncident("inc_2", 2);

        assertThat(queue.takeDue(NOW.plusSeconds(5))).containsExactly(cause);
    }

    @Test
    void pendingEscalationDoesNotBlockItsIncident() {
        QueuedDelivery opens = ofIncident("inc_1", 1);
        queue.done(opens);
        Delivery escalates = Delivery.of(
                opens.delivery().notice().withTransition(IncidentTransition.ESCALATES, "inc_1"), "escalated", HOOK);
        queue.add(new QueuedDelivery(escalates, opens.position(), DeliveryProgress.initial(NOW.plusSeconds(60))));
        QueuedDelivery resolves = ofIncident("inc_1", 2);

        assertThat(queue.takeDue(NOW)).containsExactly(resolves);
    }

    @Test
    void enforcesRateLimit() {
        queue.setRateLimits(Map.of(HOOK, 1), NOW);
        QueuedDelivery first = added("a", HOOK, 1);
        added("b", HOOK, 2);

        assertThat(queue.takeDue(NOW)).containsExactly(first);
        queue.done(first);
        assertThat(queue.takeDue(NOW.plusMillis(900))).isEmpty();
        assertThat(queue.takeDue(NOW.plusMillis(1000))).hasSize(1);
    }

    private QueuedDelivery ofIncident(String incident, long offset) {
        QueuedDelivery queued = queued("orders", HOOK, offset);
        QueuedDelivery known = new QueuedDelivery(
                Delivery.of(
                        queued.delivery().notice().withTransition(IncidentTransition.UPDATES, incident), "all", HOOK),
                queued.position(),
                queued.progress());
        queue.add(known);
        return known;
    }

    @Test
    void wakesPostponedDeliveryWhenDue() {
        Instant later = NOW.plusSeconds(30);
        QueuedDelivery waiting = queued("orders", HOOK, 1);
        waiting = waiting.with(waiting.progress().postponed(later));
        queue.add(waiting);
        QueuedDelivery other = added("orders", HOOK, 2);

        assertThat(queue.takeDue(NOW)).containsExactly(other);
        queue.done(other);
        assertThat(queue.takeDue(NOW)).isEmpty();
        assertThat(queue.takeDue(later)).containsExactly(waiting);
    }
}
