package io.pgbaton.notifier.dispatch;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.incident.EventPosition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Turns events into deliveries. A delivery that can be sent immediately is queued and recorded once, on
/// completion; its offset is not committed until then. Any other delivery is recorded first and waits in the
/// delivery log. If the database is unavailable, the queue holds as much as fits and the rest stays in Kafka.
public final class Outbox {

    /// Deliveries due within this time stay in memory. Later ones wait in the delivery log.
    static final Duration HORIZON = Duration.ofMinutes(2);

    /// A delivery that has been in memory this long is recorded before it is sent. With a shorter time, a busy
    /// notifier would write every delivery twice.
    private static final Duration MAX_UNRECORDED_AGE = Duration.ofSeconds(3);
    /// How long events wait in Kafka while the queue is full. After that, deliveries go to the delivery log, so
    /// that a slow receiver does not delay the others.
    private static final Duration MAX_BACKPRESSURE = Duration.ofSeconds(2);
    /// A notifier that accepts events at least this often is busy, not stalled. Spilling would only add load.
    private static final Duration STALL_THRESHOLD = Duration.ofMillis(500);

    private static final int MAX_BATCH_SIZE = 50;

    private final DeliveryPlanner plan;
    private final BufferedDeliveryLog deliveryLog;
    private final DeliveryQueue queue;
    private final OffsetTracker offsetTracker;
    private final Limits limits;

    /// Until the delivery log has been scanned, any receiver may have a backlog in it.
    private boolean backlogUnknown = true;
    private Optional<Instant> fullSince = Optional.empty();
    private Instant lastTaken = Instant.MIN;
    /// Whether the last scan left due deliveries in the delivery log.
    private boolean hasMoreInLog;

    public Outbox(
            DeliveryPlanner plan,
            BufferedDeliveryLog deliveryLog,
            DeliveryQueue queue,
            OffsetTracker offsetTracker,
            Limits limits) {
        this.plan = plan;
        this.deliveryLog = deliveryLog;
        this.queue = queue;
        this.offsetTracker = offsetTracker;
        this.limits = limits;
    }

    /// Plans the deliveries for events. It may be called again with the same events.
    @FunctionalInterface
    public interface DeliveryPlanner {

        /// Returns one list of deliveries per record, in the same order.
        List<List<QueuedDelivery>> of(List<ReceivedRecord> records, Instant now);
    }

    /// Limits the number of deliveries in memory. Human-facing deliveries are counted separately, because they can
    /// wait a minute for grouping and must not delay automated receivers.
    public record Limits(int queue, Clock clock) {

        /// The other half is reserved for events that arrive during a database outage.
        int highWatermark() {
            return queue / 2;
        }

        /// At or below this size there is space for a batch of events, which costs little more than one event.
        int lowWatermark() {
            return highWatermark() / 2;
        }

        /// The number of deliveries that one receiver may keep in a full queue.
        int perReceiverShare() {
            return highWatermark() / 4;
        }
    }

    /// Accepts as many leading records as fit and returns their number.
    public synchronized int accept(List<ReceivedRecord> records) {
        if (deliveryLog.isBehind()) {
            return 0;
        }
        Instant now = limits.clock.instant();
        boolean stalled = isStalled(now);
        int taken = 0;
        if (stalled || !deliveryLog.isAvailable() || queue.automatedSize() <= limits.lowWatermark()) {
            List<ReceivedRecord> first = records.subList(0, Math.min(records.size(), MAX_BATCH_SIZE));
            List<List<QueuedDelivery>> planned = plan.of(first, now);
            taken = deliveryLog.isAvailable() ? take(first, planned, stalled) : hold(first, planned, limits.queue);
        }
        lastTaken = taken > 0 ? now : lastTaken;
        fullSince = taken == records.size() ? Optional.empty() : fullSince.or(() -> Optional.of(now));
        return taken;
    }

    /// Accepts an event that is not in Kafka, even if the queue is full. Such events have their own partition
    /// number, and are ordered by time.
    public synchronized void acceptLocal(ClusterEvent event) {
        Instant now = limits.clock.instant();
        ReceivedRecord local = new ReceivedRecord(new EventPosition(-1, now.toEpochMilli()), Optional.of(event));
        List<QueuedDelivery> planned = plan.of(List.of(local), now).getFirst();
        deliveryLog.open(planned, List.of());
        queue.addAll(planned);
    }

    /// Whether events have waited in Kafka too long because of a slow receiver or a lack of progress, not merely
    /// load.
    private boolean isStalled(Instant now) {
        return fullSince
                        .filter(since -> since.isBefore(now.minus(MAX_BACKPRESSURE)))
                        .isPresent()
                && (lastTaken.isBefore(now.minus(STALL_THRESHOLD))
                        || !queue.receiversOver(limits.perReceiverShare(), false)
                                .isEmpty());
    }

    private int take(List<ReceivedRecord> records, List<List<QueuedDelivery>> planned, boolean stalled) {
        if (stalled) {
            queue.receiversOver(limits.perReceiverShare(), false).forEach(this::spillToLog);
        }
        Set<String> elsewhere = deliveryLog.blockedByOtherInstance(
                planned.stream().flatMap(List::stream).toList());
        Instant now = limits.clock.instant();
        List<QueuedDelivery> immediate = new ArrayList<>();
        List<QueuedDelivery> deferred = new ArrayList<>();
        int taken = 0;
        while (taken < records.size() && (stalled || hasCapacity(immediate))) {
            for (QueuedDelivery queued : planned.get(taken)) {
                boolean mine = (!stalled || hasCapacity(immediate))
                        && canSendNow(queued, now)
                        && !elsewhere.contains(queued.id());
                (mine ? immediate : deferred).add(queued);
            }
            taken++;
        }
        if (deferred.isEmpty()) {
            return hold(records.subList(0, taken), planned, Integer.MAX_VALUE);
        }
        // A delivery may be recorded only together with the deliveries that precede it.
        List<QueuedDelivery> unwritten = unwritten(now);
        List<QueuedDelivery> mine = new ArrayList<>(unwritten);
        mine.addAll(immediate);
        if (!deliveryLog.open(mine, deferred)) {
            return hold(records, planned, limits.queue);
        }
        unwritten.forEach(this::settle);
        deferred.stream()
                .filter(queued -> queued.isDue(now.plus(HORIZON)))
                .forEach(queued -> queue.older().mark(queued.delivery().target()));
        queue.addAll(immediate);
        records.subList(0, taken).forEach(received -> offsetTracker.read(received.position(), Set.of(), now));
        return taken;
    }

    private boolean hasCapacity(List<QueuedDelivery> immediate) {
        return queue.automatedSize() + immediate.size() < limits.highWatermark();
    }

    private boolean canSendNow(QueuedDelivery queued, Instant now) {
        ReceiverId target = queued.delivery().target();
        return !backlogUnknown
                && !queue.older().has(target)
                && queue.isClosed(target, now)
                && queued.isDue(now.plus(HORIZON))
                && (!target.isHumanFacing() || queue.humanFacingSize() < limits.queue);
    }

    private int hold(List<ReceivedRecord> records, List<List<QueuedDelivery>> planned, int limit) {
        Instant now = limits.clock.instant();
        int held = 0;
        while (held < records.size() && queue.size() < limit) {
            List<QueuedDelivery> queuedDeliveries = planned.get(held);
            offsetTracker.read(
                    records.get(held).position(),
                    queuedDeliveries.stream().map(QueuedDelivery::id).collect(Collectors.toSet()),
                    now);
            queue.addAll(queuedDeliveries);
            held++;
        }
        return held;
    }

    /// Moves all of a receiver's waiting deliveries to the delivery log.
    private void spillToLog(ReceiverId target) {
        List<QueuedDelivery> waiting = queue.withdraw(target);
        // Some are already recorded and claimed by this instance, so release those as well.
        queue.older().mark(target);
        if (deliveryLog.open(List.of(), waiting) && deliveryLog.release(waiting)) {
            waiting.forEach(this::settle);
        } else {
            queue.addAll(waiting);
        }
    }

    /// Records deliveries that have been in memory too long, and loads due deliveries from the delivery log.
    public synchronized void sweep() {
        Instant now = limits.clock.instant();
        write(unwritten(now.minus(MAX_UNRECORDED_AGE)));
        int capacity = limits.highWatermark() - queue.automatedSize();
        if (capacity <= 0) {
            return;
        }
        Set<ReceiverId> skipped = new HashSet<>(queue.open(now));
        skipped.addAll(queue.receiversOver(limits.perReceiverShare(), false));
        if (queue.humanFacingSize() >= limits.queue) {
            skipped.addAll(queue.receiversOver(0, true));
        }
        Map<ReceiverId, Long> known = queue.older().snapshot();
        List<QueuedDelivery> claimed = deliveryLog.claim(capacity, now.plus(HORIZON), skipped);
        queue.addAll(claimed);
        hasMoreInLog = claimed.size() == capacity;
        if (hasMoreInLog) {
            claimed.forEach(queued -> queue.older().mark(queued.delivery().target()));
        } else {
            backlogUnknown = !deliveryLog.isAvailable();
            queue.older().fetched(known, skipped);
        }
    }

    /// Loads more of the backlog between regular sweeps, as soon as the queue has space for a large batch.
    public synchronized void continueSweep() {
        if (hasMoreInLog && queue.automatedSize() <= limits.lowWatermark()) {
            sweep();
        }
    }

    /// Handles revoked partitions. Deliveries that exist only in memory are recorded, or else discarded, because
    /// the new owner reads their events again.
    public synchronized void revoke(Set<Integer> partitions) {
        List<QueuedDelivery> unwritten = unwritten(limits.clock.instant()).stream()
                .filter(queued -> partitions.contains(queued.position().partition()))
                .toList();
        if (!write(unwritten)) {
            queue.discard(unwritten);
        }
    }

    /// Records all deliveries that exist only in memory, because their events cannot be read again. If the database
    /// is unavailable, they stay in the queue.
    public synchronized void recordAll() {
        write(unwritten(limits.clock.instant()));
    }

    /// Returns the unrecorded deliveries that have been in memory since `before`.
    private List<QueuedDelivery> unwritten(Instant before) {
        return queue.all().stream()
                .filter(queued -> offsetTracker.isOpen(queued.position(), queued.id(), before))
                .toList();
    }

    private boolean write(List<QueuedDelivery> unwritten) {
        boolean written = unwritten.isEmpty() || deliveryLog.open(unwritten, List.of());
        if (written) {
            unwritten.forEach(this::settle);
        }
        return written;
    }

    private void settle(QueuedDelivery queued) {
        offsetTracker.settled(queued.position(), queued.id());
    }
}
