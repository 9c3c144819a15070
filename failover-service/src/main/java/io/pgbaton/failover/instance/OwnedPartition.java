package io.pgbaton.failover.instance;

import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.kafka.HeartbeatOffsets;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// One period in which this instance owns a partition, with the progress of the takeover (rule O1).
///
/// `ends` are the offsets to reach before the next step. Heartbeats from offset `liveFrom` on are used as evidence.
/// `liveSince` is a time by which every earlier heartbeat had been sent, if one was sampled.
record OwnedPartition(
        long number,
        MonotonicTime started,
        Step step,
        Map<TopicPartition, Long> ends,
        long liveFrom,
        Optional<MonotonicTime> liveSince) {

    enum Step {
        /// The previous owner can still write.
        FENCING,
        /// Reading decisions, requests and events up to their end offsets after the fence.
        HISTORY,
        /// Reading heartbeats up to their end offset after the previous step.
        HEARTBEATS,
        LIVE
    }

    static OwnedPartition begin(long number, MonotonicTime now) {
        return new OwnedPartition(number, now, Step.FENCING, Map.of(), Long.MAX_VALUE, Optional.empty());
    }

    OwnedPartition fenced(Map<TopicPartition, Long> historyEnds) {
        return new OwnedPartition(number, started, Step.HISTORY, historyEnds, liveFrom, liveSince);
    }

    OwnedPartition listening(TopicPartition heartbeats, long end, Optional<HeartbeatOffsets.Sample> sample) {
        long from = sample.map(HeartbeatOffsets.Sample::offset).orElse(end);
        return new OwnedPartition(
                number,
                started,
                Step.HEARTBEATS,
                Map.of(heartbeats, end),
                from,
                sample.map(HeartbeatOffsets.Sample::at));
    }

    OwnedPartition live() {
        return new OwnedPartition(number, started, Step.LIVE, Map.of(), liveFrom, liveSince);
    }

    boolean isAt(Step other) {
        return step == other;
    }
}
