package io.pgbaton.failover.kafka;

import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.kafka.KeptAdmin;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/// Samples the end offsets of the heartbeat partitions that other instances own (rule O1). Every heartbeat below a
/// sampled offset was sent before the sample's time. A new owner that reads on from that offset can therefore count a
/// primary's silence from that time, instead of waiting a whole lease after its takeover.
public final class HeartbeatOffsets implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMillis(400);
    private static final int TIMEOUT_MILLIS = 1_000;

    /// A partition that has not grown for this long was stalled, which is no evidence of a silent node.
    private static final Duration STALL = Duration.ofMillis(1_600);

    private final KeptAdmin admin;
    private final Duration span;
    private final Map<Integer, Deque<Sample>> samples = new HashMap<>();
    private final Map<Integer, Sample> beforeStall = new HashMap<>();

    private MonotonicTime requested = new MonotonicTime(System.nanoTime());

    public record Sample(long offset, MonotonicTime at) {}

    public HeartbeatOffsets(KafkaSettings settings, Duration lease) {
        this.admin = new KeptAdmin(settings.admin());
        this.span = lease.plus(INTERVAL.multipliedBy(2));
    }

    /// Starts a lookup when one is due; never blocks.
    public void sample(List<Integer> partitions, MonotonicTime now) {
        if (partitions.isEmpty() || now.since(requested).compareTo(INTERVAL) < 0) {
            return;
        }
        requested = now;

        Map<TopicPartition, OffsetSpec> ends =
                partitions.stream().collect(Collectors.toMap(LogReader::heartbeatsOf, _ -> OffsetSpec.latest()));
        ListOffsetsResult result = admin.get().listOffsets(ends, new ListOffsetsOptions().timeoutMs(TIMEOUT_MILLIS));
        for (TopicPartition log : ends.keySet()) {
            var _ = result.partitionResult(log).whenComplete((end, failure) -> {
                if (failure == null) {
                    add(log.partition(), new Sample(end.offset(), new MonotonicTime(System.nanoTime())));
                }
            });
        }
    }

    synchronized void add(int partition, Sample sample) {
        Deque<Sample> run = samples.computeIfAbsent(partition, _ -> new ArrayDeque<>());
        Sample last = run.peekLast();
        if (last != null && sample.offset() <= last.offset()) {
            if (sample.offset() < last.offset()) {
                // the log may have been truncated, which gives the sampled offsets to later heartbeats
                samples.remove(partition);
                beforeStall.remove(partition);
            }
            return;
        }
        boolean stalled = last != null && sample.at().since(last.at()).compareTo(STALL) >= 0;
        if (stalled) {
            beforeStall.put(partition, run.getLast());
            run.clear();
        } else if (run.removeIf(older -> sample.at().since(older.at()).compareTo(span) > 0)) {
            beforeStall.remove(partition);
        }
        run.add(sample);
    }

    /// The oldest sample, up to about a lease ago, since which the partition has grown without a stall.
    public synchronized Optional<Sample> oldest(int partition, MonotonicTime now) {
        return Optional.ofNullable(samples.get(partition))
                .filter(run -> now.since(run.getLast().at()).compareTo(STALL) < 0)
                .map(Deque::getFirst);
    }

    /// The last sample before a stall that continues, or that ended too recently for [#oldest] to cover a lease.
    public synchronized Optional<Sample> beforeStall(int partition, MonotonicTime now) {
        Deque<Sample> run = samples.get(partition);
        if (run == null || now.since(run.getLast().at()).compareTo(STALL) >= 0) {
            return Optional.ofNullable(run).map(Deque::getLast);
        }
        return Optional.ofNullable(beforeStall.get(partition));
    }

    @Override
    public void close() {
        admin.close();
    }
}
