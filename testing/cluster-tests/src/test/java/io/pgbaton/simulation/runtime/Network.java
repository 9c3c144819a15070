package io.pgbaton.simulation.runtime;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Delivers messages between addresses. Links are directional and can be cut in one direction. A message can be
/// delayed, lost, duplicated or reordered.
public final class Network {

    private static final long MICROS = 1_000;
    private static final long MILLIS = 1_000_000;

    private final Scheduler scheduler;
    private final SeededRandom chance;
    private final Set<Link> cut = new HashSet<>();
    private final Map<Link, Long> slow = new HashMap<>();
    private int lossPercent;
    private long extraDelay;

    private record Link(String from, String to) {}

    public Network(Scheduler scheduler, SeededRandom chance) {
        this.scheduler = scheduler;
        this.chance = chance;
    }

    public boolean carries(String from, String to) {
        return cut.isEmpty() || !cut.contains(new Link(from, to));
    }

    public void cut(String from, String to) {
        cut.add(new Link(from, to));
    }

    public void restore(String from, String to) {
        cut.remove(new Link(from, to));
    }

    /// Delays each message on this link by up to `nanos`. Zero removes the delay.
    public void slow(String from, String to, long nanos) {
        if (nanos == 0) {
            slow.remove(new Link(from, to));
        } else {
            slow.put(new Link(from, to), nanos);
        }
    }

    public void heal() {
        cut.clear();
        slow.clear();
        lossPercent = 0;
        extraDelay = 0;
    }

    public void heal(String address) {
        cut.removeIf(link -> link.from().equals(address) || link.to().equals(address));
    }

    /// Drops `percent` of all messages and delays each by up to `nanos`.
    public void degrade(int percent, long nanos) {
        lossPercent = percent;
        extraDelay = nanos;
    }

    public boolean isDegraded() {
        return lossPercent > 0 || extraDelay > 0;
    }

    private long delay(String from, String to) {
        long base = chance.onceIn(40) ? chance.between(MILLIS, 30 * MILLIS) : chance.between(80 * MICROS, 900 * MICROS);
        long here = slow.isEmpty() ? 0 : slow.getOrDefault(new Link(from, to), 0L);
        long max = Math.max(here, extraDelay);
        return base + (max == 0 ? 0 : chance.between(0, max));
    }

    /// Sends a datagram, which may be lost or duplicated.
    public void send(String from, String to, Runnable arrive) {
        if (!carries(from, to) || isLost()) {
            return;
        }
        deliver(from, to, arrive);
        if (isDegraded() && chance.onceIn(20)) {
            deliver(from, to, arrive);
        }
    }

    /// Sends a message that arrives at most once.
    public void sendOnce(String from, String to, Runnable arrive) {
        if (carries(from, to) && !isLost()) {
            deliver(from, to, arrive);
        }
    }

    /// Sends a message over a TCP stream: loss causes a retransmission delay, and only a cut link drops it.
    public void stream(String from, String to, Runnable arrive) {
        if (!carries(from, to)) {
            return;
        }
        if (isLost()) {
            scheduler.after(200 * MILLIS, () -> stream(from, to, arrive));
        } else {
            deliver(from, to, arrive);
        }
    }

    private boolean isLost() {
        return lossPercent > 0 && chance.percent(lossPercent);
    }

    private void deliver(String from, String to, Runnable arrive) {
        scheduler.after(delay(from, to), () -> {
            if (carries(from, to)) {
                arrive.run();
            }
        });
    }
}
