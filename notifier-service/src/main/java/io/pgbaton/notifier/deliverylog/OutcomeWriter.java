package io.pgbaton.notifier.deliverylog;

import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes down how deliveries ended, as many as there are at a time, so that thousands can end in a second.
///
/// Who delivers waits for room, and not for ever: while the database cannot keep up nothing is let go, the service
/// takes no new events in, and it says so.
public final class OutcomeWriter {

    private static final Logger LOG = LoggerFactory.getLogger(OutcomeWriter.class);
    private static final int AT_ONCE = 1_000;
    private static final Duration GATHER = Duration.ofMillis(20);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration JOIN = Duration.ofSeconds(4);

    private final BufferedDeliveryLog deliveryLog;
    private final Bounds bounds;
    private final Semaphore room;
    private final BlockingQueue<Ended> waiting = new LinkedBlockingQueue<>();
    private final Thread loop =
            Thread.ofPlatform().name("outcome-writer").daemon().unstarted(this::run);
    private volatile boolean open = true;

    public OutcomeWriter(BufferedDeliveryLog deliveryLog) {
        this(deliveryLog, new Bounds(2_000, Duration.ofSeconds(10)));
    }

    OutcomeWriter(BufferedDeliveryLog deliveryLog, Bounds bounds) {
        this.deliveryLog = deliveryLog;
        this.bounds = bounds;
        this.room = new Semaphore(bounds.most());
    }

    /// As many usually wait to be written, and so long anybody waits for room, or for what he has to have written.
    record Bounds(int most, Duration patience) {}

    private record Ended(DeliveryRows.Row row, Runnable written, boolean hadRoom) {}

    public void start() {
        loop.start();
    }

    public boolean isAlive() {
        return loop.isAlive();
    }

    /// `written` is called when the log has it, or will have it.
    public void write(QueuedDelivery queued, DeliveryStatus status, Runnable written) {
        waiting.add(new Ended(new DeliveryRows.Row(queued, status), written, awaitRoom()));
    }

    /// Takes room for one, if there is some now: for who must not wait.
    public boolean reserve() {
        return room.tryAcquire();
    }

    /// Likewise, after [#reserve] has said yes.
    public void writeInReserved(QueuedDelivery queued, DeliveryStatus status, Runnable written) {
        waiting.add(new Ended(new DeliveryRows.Row(queued, status), written, true));
    }

    /// False when there is none. There is no more of what is let in then than the service had in hand before.
    private boolean awaitRoom() {
        try {
            long patience = deliveryLog.isBehind() ? 0 : bounds.patience().toMillis();
            if (room.tryAcquire(patience, TimeUnit.MILLISECONDS)) {
                return true;
            }
            if (deliveryLog.behind(true)) {
                LOG.warn(
                        "the history database cannot keep up: the ends of {} deliveries wait to be written down, and no"
                                + " event is taken in until they are",
                        waiting.size());
            }
        } catch (InterruptedException e) {
            // the service stops, and writes what is left
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /// Comes back when the log has it, or will have it.
    public void write(QueuedDelivery queued, DeliveryStatus status) {
        CountDownLatch written = new CountDownLatch(1);
        write(queued, status, written::countDown);
        try {
            if (!written.await(bounds.patience().toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("going on before the log has delivery {}", queued.id());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        List<Ended> group = new ArrayList<>(AT_ONCE);
        try {
            while (open || !waiting.isEmpty()) {
                Ended first = waiting.poll(LOOK.toMillis(), TimeUnit.MILLISECONDS);
                if (first != null) {
                    group.add(first);
                    if (waiting.size() < AT_ONCE / 4) {
                        Thread.sleep(GATHER);
                    }
                    waiting.drainTo(group, AT_ONCE - 1);
                    write(group);
                    leave(group);
                    group.clear();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void leave(List<Ended> group) {
        room.release((int) group.stream().filter(Ended::hadRoom).count());
        if (waiting.size() <= bounds.most() / 2 && deliveryLog.behind(false)) {
            LOG.info("the history database keeps up again");
        }
    }

    private void write(List<Ended> group) {
        try {
            deliveryLog.note(group.stream().map(Ended::row).toList());
            group.forEach(each -> each.written.run());
        } catch (RuntimeException e) {
            if (group.size() > 1) {
                // one that no table takes must not keep the others from it
                group.forEach(each -> write(List.of(each)));
                return;
            }
            Ended odd = group.getFirst();
            LOG.error(
                    "delivery {} is over, and cannot be written down",
                    odd.row.queued().id(),
                    e);
            odd.written.run();
        }
    }

    /// Writes what is left.
    public void stop() throws InterruptedException {
        open = false;
        loop.join(JOIN);
    }
}
