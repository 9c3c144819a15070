package io.pgbaton.simulation.kafka;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/// A consumer of one topic. It prefetches records and retries when a response is lost.
public final class TopicReader<R> {

    private static final long RETRY_NANOS = 700_000_000L;
    private static final int BATCH_SIZE = 50;

    private final KafkaLink link;
    private final SimulatedTopic<R> topic;
    private final Runnable arrived;
    private final SignatureFilter filter;
    private final Deque<SimulatedTopic.Batch<R>> fetched = new ArrayDeque<>();
    private int fetchedTo;
    private int position;
    private int fetchNumber;
    private int generation = -1;
    private int batchSize = BATCH_SIZE;

    /// `arrived` is run when there is something to [#poll].
    public TopicReader(KafkaLink link, SimulatedTopic<R> topic, int from, Runnable arrived) {
        this.link = link;
        this.topic = topic;
        this.arrived = arrived;
        this.filter = link.kafka().signatureFilter(topic);
        this.fetchedTo = from;
        this.position = from;
    }

    public void fetchSingleRecords() {
        batchSize = 1;
    }

    public void start() {
        fetch();
    }

    private void fetch() {
        int number = ++fetchNumber;
        link.fetch(topic, fetchedTo, batchSize, batch -> onBatch(number, batch));
        link.program().after(RETRY_NANOS, () -> retry(number));
    }

    private void retry(int number) {
        if (number == fetchNumber) {
            fetch();
        }
    }

    private void onBatch(int number, SimulatedTopic.Batch<R> batch) {
        if (number != fetchNumber) {
            return;
        }
        fetched.add(batch);
        fetchedTo = batch.next();
        fetch();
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
            filter.of(batch).forEach(each);
            position = batch.next();
        }
    }

    /// Returns the offset after the last polled record.
    public int position() {
        return position;
    }
}
