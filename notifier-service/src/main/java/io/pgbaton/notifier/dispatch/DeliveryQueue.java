package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.OrderingKey;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.Target;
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

    private static final Duration LONGEST_NAP = Duration.ofSeconds(1);
    private static final Duration SHORTEST_NAP = Duration.ofMillis(50);

    private static final Duration GATHER = Duration.ofMillis(2);
    private static final int MANY = 50;

    private final Duration patience;
    private final CircuitBreakers breakers;
    private final Map<String, QueuedDelivery> queuedDeliveries = new HashMap<>();
    private final Map<Target, Integer> sizes = new HashMap<>();
    private int people;
    private final Map<OrderingKey, Lane> lanes = new HashMap<>();
    private final Map<Target, Set<OrderingKey>> awake = new LinkedHashMap<>();
    private final PriorityQueue<Alarm> asleep = new PriorityQueue<>(Comparator.comparing(Alarm::at));
    private final Set<String> underWay = new HashSet<>();
    private final Semaphore changes = new Semaphore(0);
    private final OlderInLog older = new OlderInLog();

    private record Alarm(Instant at, OrderingKey lane) {}

    /// Creates a queue that allows `maxInFlight` concurrent deliveries per receiver.
    public DeliveryQueue(Duration patience, CircuitBreaker.Rules rules, int width) {
        this.patience = patience;
        this.breakers = new CircuitBreakers(rules, width);
    }

    /// Returns the receivers that have older deliveries in the delivery log than in this queue.
    OlderInLog older() {
        return older;
    }

    /// Sets the per-second rate limits.
    public synchronized void pace(Map<Target, Integer> perSecond, Instant now) {
        breakers.pace(perSecond, now);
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

    /// Returns the deliveries that can be attempted now and marks them as in flight.
    synchronized List<QueuedDelivery> takeDue(Instant now) {
        while (!asleep.isEmpty() && !asleep.element().at.isAfter(now)) {
            Alarm alarm = asleep.remove();
            Lane lane = lanes.get(alarm.lane);
            if (lane != null) {
                lane.rang(alarm.at);
                wake(alarm.lane);
            }
        }
        List<QueuedDelivery> due = new ArrayList<>();
        awake.entrySet().removeIf(each -> {
            take(each.getKey(), each.getValue().iterator(), due, now);
            return each.getValue().isEmpty();
        });
        return due;
    }

    private void take(Target target, Iterator<OrderingKey> candidates, List<QueuedDelivery> due, Instant now) {
        while (candidates.hasNext() && breakers.lets(target, now)) {
            OrderingKey key = candidates.next();
            candidates.remove();
            Lane lane = lanes.get(key);
            if (lane != null) {
                lane.next(now, patience)
                        .ifPresentOrElse(
                                next -> {
                                    breakers.entered(target, now);
                                    underWay.add(next.id());
                                    lane.busy(true);
                                    due.add(next);
                                },
                                () -> lane.alarm().ifPresent(at -> asleep.add(new Alarm(at, key))));
            }
        }
    }

    private void wake(OrderingKey lane) {
        awake.computeIfAbsent(lane.target(), _ -> new LinkedHashSet<>()).add(lane);
    }

    /// Reports an attempt's outcome to the receiver's circuit breaker.
    synchronized void attempted(QueuedDelivery queued, AttemptOutcome outcome, Instant now) {
        breakers.judge(queued.delivery().target(), outcome, now);
    }

    /// Removes a delivery that this instance has finished with.
    synchronized void done(QueuedDelivery queued) {
        leave(queued);
        remove(queued);
        changes.release();
    }

    /// Requeues a delivery for its next attempt.
    synchronized void back(QueuedDelivery queued) {
        leave(queued);
        remove(queued);
        put(queued);
        changes.release();
    }

    /// Removes and returns all of a receiver's deliveries that are not in flight.
    synchronized List<QueuedDelivery> withdraw(Target target) {
        List<QueuedDelivery> waiting = queuedDeliveries.values().stream()
                .filter(queued -> queued.delivery().target().equals(target) && !underWay.contains(queued.id()))
                .toList();
        waiting.forEach(this::remove);
        return waiting;
    }

    /// Removes the given deliveries unless they are in flight.
    synchronized void forget(List<QueuedDelivery> gone) {
        gone.stream().filter(queued -> !underWay.contains(queued.id())).forEach(this::remove);
    }

    /// Wakes up [#awaitWork].
    void changed() {
        changes.release();
    }

    /// Blocks until the queue changes or the next delivery is due. Under load it lingers to collect several
    /// completions, because one wakeup costs as much as handling several.
    void awaitWork(Instant now) throws InterruptedException {
        if (changes.tryAcquire(nap(now).toMillis(), TimeUnit.MILLISECONDS)) {
            if (busy() > MANY) {
                Thread.sleep(GATHER);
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
    synchronized int forPeople() {
        return people;
    }

    synchronized int forPrograms() {
        return queuedDeliveries.size() - people;
    }

    /// Returns the human-facing or automated receivers that have more than `share` queued deliveries.
    synchronized Set<Target> crowded(int share, boolean ofPeople) {
        return sizes.entrySet().stream()
                .filter(each -> each.getKey().isForPeople() == ofPeople && each.getValue() > share)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    synchronized int busy() {
        return underWay.size();
    }

    synchronized boolean isOpen(Target target, Instant now) {
        return breakers.isOpen(target, now);
    }

    synchronized boolean isClosed(Target target, Instant now) {
        return breakers.isClosed(target, now);
    }

    synchronized Set<Target> open(Instant now) {
        return breakers.open(now);
    }

    synchronized int level(Target target, Instant now) {
        return breakers.level(target, now);
    }

    private synchronized Duration nap(Instant now) {
        Duration nap = asleep.isEmpty() ? LONGEST_NAP : Duration.between(now, asleep.element().at);
        // A lane that is still ready is waiting for its receiver's capacity, so poll instead of spinning.
        if (!awake.isEmpty() || nap.compareTo(SHORTEST_NAP) < 0) {
            return SHORTEST_NAP;
        }
        return nap.compareTo(LONGEST_NAP) > 0 ? LONGEST_NAP : nap;
    }

    private void leave(QueuedDelivery queued) {
        if (underWay.remove(queued.id())) {
            breakers.left(queued.delivery().target());
            Lane lane = lanes.get(queued.delivery().lane());
            if (lane != null) {
                lane.busy(false);
            }
        }
    }

    private void put(QueuedDelivery queued) {
        queuedDeliveries.put(queued.id(), queued);
        sizes.merge(queued.delivery().target(), 1, Integer::sum);
        people += queued.delivery().target().isForPeople() ? 1 : 0;
        OrderingKey key = queued.delivery().lane();
        lanes.computeIfAbsent(key, _ -> new Lane()).add(queued);
        wake(key);
    }

    private void remove(QueuedDelivery queued) {
        OrderingKey key = queued.delivery().lane();
        Lane lane = lanes.get(key);
        if (queuedDeliveries.remove(queued.id()) != null && lane != null) {
            people -= key.target().isForPeople() ? 1 : 0;
            sizes.computeIfPresent(key.target(), (_, size) -> size > 1 ? size - 1 : null);
            lane.remove(queued);
            if (lane.isEmpty()) {
                lanes.remove(key);
            } else {
                wake(key);
            }
        }
    }
}
