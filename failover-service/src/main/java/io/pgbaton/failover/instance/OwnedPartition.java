package io.pgbaton.failover.instance;

import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.kafka.HeartbeatOffsets;
import io.pgbaton.failover.run.StallSample;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// One period in which this instance owns a partition, with the progress of the takeover (rule O1).
///
/// `ends` are the offsets to reach before the next step. Heartbeats from offset `liveFrom` on are used as evidence.
/// `liveSince` is a time by which every earlier heartbeat had been sent, if one was sampled. `stall` counts the
/// earlier heartbeats if Kafka has just stalled.
record OwnedPartition(
        long number,
        MonotonicTime started,
        Step step,
        Map<TopicPartition, Long> ends,
        long liveFrom,
        Optional<MonotonicTime> liveSince,
        Optional<StallSample> stall) {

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
        return new OwnedPartition(
                number, now, Step.FENCING, Map.of(), Long.MAX_VALUE, Optional.empty(), Optional.empty());
    }

    OwnedPartition fenced(Map<TopicPartition, Long> historyEnds) {
        return new OwnedPartition(number, started, Step.HISTORY, historyEnds, liveFrom, liveSince, stall);
    }

    OwnedPartition listening(
            TopicPartition heartbeats,
            long end,
            Optional<HeartbeatOffsets.Sample> sample,
            Optional<HeartbeatOffsets.Sample> beforeStall) {
        long from = sample.map(HeartbeatOffsets.Sample::offset).orElse(end);
        return new OwnedPartition(
                number,
                started,
                Step.HEARTBEATS,
                Map.of(heartbeats, end),
                from,
                sample.map(HeartbeatOffsets.Sample::at),
                beforeStall.map(one -> new StallSample(one.offset(), one.at())));
    }

    OwnedPartition live() {
        return new OwnedPartition(number, started, Step.LIVE, Map.of(), liveFrom, liveSince, stall);
    }

    boolean isAt(Step other) {
        return step == other;
    }
}
