package io.pgbaton.simulation.runtime;

import java.util.Comparator;
import java.util.PriorityQueue;

/// Runs events in order of true time. Events with the same time run in the order in which they were scheduled.
public final class Scheduler {

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private long now;
    private long scheduled;
    private long executed;

    private record Event(long at, long number, Runnable action) {}

    /// Returns the true time in nanoseconds, which no simulated process can read.
    public long now() {
        return now;
    }

    /// Returns the number of events that have run.
    public long executed() {
        return executed;
    }

    public void after(long nanos, Runnable action) {
        events.add(new Event(now + Math.max(0, nanos), ++scheduled, action));
    }

    /// Runs the next event. If it is later than `end`, only advances the time and returns false.
    public boolean step(long end) {
        Event next = events.peek();
        if (next == null || next.at() > end) {
            now = Math.max(now, end);
            return false;
        }
        events.remove();
        now = next.at();
        executed++;
        next.action().run();
        return true;
    }
}
