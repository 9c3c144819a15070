package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.OrderingKey;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// The in-memory queue of this instance's deliveries. Each cluster and receiver has a lane that sends one delivery
/// at a time, in event order. A failing delivery blocks its lane for at most `holdBack`, so that one bad message
/// cannot hold up a failover notification.
///
/// There may be thousands of lanes, so only those that changed or whose timer fired are examined.
public final class DeliveryQueue {

    private static final Duration MAX_WAIT = Duration.ofSeconds(1);
    private static final Duration MIN_WAIT = Duration.ofMillis(50);

    private static final Duration LINGER = Duration.ofMillis(2);
    private static final int LINGER_THRESHOLD = 50;

    private final Duration holdBack;
    private final CircuitBreakers breakers;
    private final Map<String, QueuedDelivery> queuedDeliveries = new HashMap<>();
    private final Map<ReceiverId, Integer> sizes = new HashMap<>();
    private int humanFacingCount;
    private final Map<OrderingKey, Lane> lanes = new HashMap<>();
    private final Map<ReceiverId, Set<OrderingKey>> readyLanes = new LinkedHashMap<>();
    private final PriorityQueue<LaneTimer> timers = new PriorityQueue<>(Comparator.comparing(LaneTimer::at));
    private final Set<String> inFlight = new HashSet<>();
    private final Semaphore changes = new Semaphore(0);
    private final BackloggedReceivers older = new BackloggedReceivers();

    private record LaneTimer(Instant at, OrderingKey lane) {}

    /// Creates a queue that allows `maxInFlight` concurrent deliveries per receiver.
    public DeliveryQueue(Duration holdBack, CircuitBreaker.Rules rules, int maxInFlight) {
        this.holdBack = holdBack;
        this.breakers = new CircuitBreakers(rules, maxInFlight);
    }

    /// Returns the receivers that have older deliveries in the delivery log than in this queue.
    BackloggedReceivers older() {
        return older;
    }

    /// Sets the per-second rate limits.
    public synchronized void setRateLimits(Map<ReceiverId, Integer> perSecond, Instant now) {
        breakers.setRateLimits(perSecond, now);
    }

    /// Returns false if the delivery is already queued.
    synchronized boolean add(QueuedDelivery queued) {
        if (queuedDeliveries.containsKey(queued.id())) {
            return false;
        }
        put(queued);
        changes.release();
        return true;
    }

    /// Adds the deliveries in one step, so that none is attempted before an earlier one has been added.
    synchronized void addAll(List<QueuedDelivery> deliveries) {
        deliveries.forEach(this::add);
    }

    /// Returns the deliveries that can be attempted now and marks them as in flight.
    synchronized List<QueuedDelivery> takeDue(Instant now) {
        while (!timers.isEmpty() && !timers.element().at.isAfter(now)) {
            LaneTimer timer = timers.remove();
            Lane lane = lanes.get(timer.lane);
            if (lane != null) {
                lane.timerFired(timer.at);
                markReady(timer.lane);
            }
        }
        List<QueuedDelivery> due = new ArrayList<>();
        readyLanes.entrySet().removeIf(each -> {
            take(each.getKey(), each.getValue().iterator(), due, now);
            return each.getValue().isEmpty();
        });
        return due;
    }

    private void take(ReceiverId target, Iterator<OrderingKey> candidates, List<QueuedDelivery> due, Instant now) {
        while (candidates.hasNext() && breakers.permits(target, now)) {
            OrderingKey key = candidates.next();
            candidates.remove();
            Lane lane = lanes.get(key);
            if (lane != null) {
                lane.next(now, holdBack)
                        .ifPresentOrElse(
                                next -> {
                                    breakers.attemptStarted(target, now);
                                    inFlight.add(next.id());
                                    lane.busy(true);
                                    due.add(next);
                                },
                                () -> lane.wakeUp().ifPresent(at -> timers.add(new LaneTimer(at, key))));
            }
        }
    }

    private void markReady(OrderingKey lane) {
        readyLanes.computeIfAbsent(lane.target(), _ -> new LinkedHashSet<>()).add(lane);
    }

    /// Reports an attempt's outcome to the receiver's circuit breaker.
    synchronized void attempted(QueuedDelivery queued, AttemptOutcome outcome, Instant now) {
        breakers.recordOutcome(queued.delivery().target(), outcome, now);
    }

    /// Removes a delivery that this instance has finished with.
    synchronized void done(QueuedDelivery queued) {
        finishAttempt(queued);
        remove(queued);
        changes.release();
    }

    /// Requeues a delivery for its next attempt.
    synchronized void requeue(QueuedDelivery queued) {
        finishAttempt(queued);
        remove(queued);
        put(queued);
        changes.release();
    }

    /// Removes and returns all of a receiver's deliveries that are not in flight.
    synchronized List<QueuedDelivery> withdraw(ReceiverId target) {
        List<QueuedDelivery> waiting = queuedDeliveries.values().stream()
                .filter(queued -> queued.delivery().target().equals(target) && !inFlight.contains(queued.id()))
                .toList();
        waiting.forEach(this::remove);
        return waiting;
    }

    /// Removes the given deliveries unless they are in flight.
    synchronized void discard(List<QueuedDelivery> deliveries) {
        deliveries.stream().filter(queued -> !inFlight.contains(queued.id())).forEach(this::remove);
    }

    /// Wakes up [#awaitWork].
    void signal() {
        changes.release();
    }

    /// Blocks until the queue changes or the next delivery is due. Under load it lingers to collect several
    /// completions, because one wakeup costs as much as handling several.
    void awaitWork(Instant now) throws InterruptedException {
        if (changes.tryAcquire(waitTime(now).toMillis(), TimeUnit.MILLISECONDS)) {
            if (inFlightCount() > LINGER_THRESHOLD) {
                Thread.sleep(LINGER);
            }
            changes.drainPermits();
        }
    }

    public synchronized List<QueuedDelivery> all() {
        return List.copyOf(queuedDeliveries.values());
    }

    public synchronized int size() {
        return queuedDeliveries.size();
    }

    /// Returns the number of deliveries to human-facing receivers. Most of them wait for the next grouped message.
    synchronized int humanFacingSize() {
        return humanFacingCount;
    }

    synchronized int automatedSize() {
        return queuedDeliveries.size() - humanFacingCount;
    }

    /// Returns the human-facing or automated receivers that have more than `share` queued deliveries.
    synchronized Set<ReceiverId> receiversOver(int share, boolean humanFacing) {
        return sizes.entrySet().stream()
                .filter(each -> each.getKey().isHumanFacing() == humanFacing && each.getValue() > share)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    synchronized boolean hasLastFailed(ReceiverId target) {
        return breakers.hasLastFailed(target);
    }

    synchronized int inFlightCount() {
        return inFlight.size();
    }

    synchronized boolean isOpen(ReceiverId target, Instant now) {
        return breakers.isOpen(target, now);
    }

    synchronized boolean isClosed(ReceiverId target, Instant now) {
        return breakers.isClosed(target, now);
    }

    synchronized Set<ReceiverId> open(Instant now) {
        return breakers.open(now);
    }

    synchronized int level(ReceiverId target, Instant now) {
        return breakers.level(target, now);
    }

    private synchronized Duration waitTime(Instant now) {
        Duration waitTime = timers.isEmpty() ? MAX_WAIT : Duration.between(now, timers.element().at);
        // A lane that is still ready is waiting for its receiver's capacity, so poll instead of spinning.
        if (!readyLanes.isEmpty() || waitTime.compareTo(MIN_WAIT) < 0) {
            return MIN_WAIT;
        }
        return waitTime.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : waitTime;
    }

    private void finishAttempt(QueuedDelivery queued) {
        if (inFlight.remove(queued.id())) {
            breakers.attemptFinished(queued.delivery().target());
            Lane lane = lanes.get(queued.delivery().lane());
            if (lane != null) {
                lane.busy(false);
            }
        }
    }

    private void put(QueuedDelivery queued) {
        queuedDeliveries.put(queued.id(), queued);
        sizes.merge(queued.delivery().target(), 1, Integer::sum);
        humanFacingCount += queued.delivery().target().isHumanFacing() ? 1 : 0;
        OrderingKey key = queued.delivery().lane();
        lanes.computeIfAbsent(key, _ -> new Lane()).add(queued);
        markReady(key);
    }

    private void remove(QueuedDelivery queued) {
        OrderingKey key = queued.delivery().lane();
        Lane lane = lanes.get(key);
        if (queuedDeliveries.remove(queued.id()) != null && lane != null) {
            humanFacingCount -= key.target().isHumanFacing() ? 1 : 0;
            sizes.computeIfPresent(key.target(), (_, size) -> size > 1 ? size - 1 : null);
            lane.remove(queued);
            if (lane.isEmpty()) {
                lanes.remove(key);
            } else {
                markReady(key);
            }
        }
    }
}
