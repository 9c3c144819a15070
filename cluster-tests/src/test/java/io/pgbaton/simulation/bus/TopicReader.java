package io.pgbaton.simulation.bus;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/// A consumer of one topic. It prefetches records and retries when a response is lost.
public final class TopicReader<R> {

    private static final long ASK_AGAIN = 700_000_000L;
    private static final int AT_ONCE = 50;

    private final BusLink wire;
    private final SimulatedTopic<R> topic;
    private final Runnable arrived;
    private final Hearing hearing;
    private final Deque<SimulatedTopic.Batch<R>> fetched = new ArrayDeque<>();
    private int fetchedTo;
    private int position;
    private int asking;
    private int generation = -1;

    /// `arrived` is run when there is something to [#poll].
    public TopicReader(BusLink wire, SimulatedTopic<R> topic, int from, Runnable arrived) {
        this.wire = wire;
        this.topic = topic;
        this.arrived = arrived;
        this.hearing = wire.bus().hearing(topic);
        this.fetchedTo = from;
        this.position = from;
    }

    public void start() {
        ask();
    }

    private void ask() {
        int number = ++asking;
        wire.fetch(topic, fetchedTo, AT_ONCE, batch -> take(number, batch));
        wire.program().after(ASK_AGAIN, () -> askAgain(number));
    }

    private void askAgain(int number) {
        if (number == asking) {
            ask();
        }
    }

    private void take(int number, SimulatedTopic.Batch<R> batch) {
        if (number != asking) {
            return;
        }
        fetched.add(batch);
        fetchedTo = batch.next();
        ask();
        arrived.run();
    }

    /// Returns the authorized records that have arrived.
    public List<R> poll() {
        List<R> records = new ArrayList<>();
        poll(records::add, () -> {});
        return records;
    }

    /// Passes each record to `each`. `lost` runs before the first record of a recreated topic.
    public void poll(Consumer<R> each, Runnable lost) {
        while (!fetched.isEmpty()) {
            SimulatedTopic.Batch<R> batch = fetched.remove();
            if (generation >= 0 && batch.generation() != generation) {
                lost.run();
            }
            generation = batch.generation();
            hearing.of(batch).forEach(each);
            position = batch.next();
        }
    }

    /// Returns the offset after the last polled record.
    public int position() {
        return position;
    }
}
