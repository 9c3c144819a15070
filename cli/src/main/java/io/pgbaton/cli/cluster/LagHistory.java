package io.pgbaton.cli.cluster;

import io.pgbaton.cli.output.Sparkline;
import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// The lag of one standby over a period, in bytes not yet received or replayed.
record LagHistory(NodeId standby, List<HistorySample> samples) {

    /// Groups samples by standby ID, each group in chronological order. Omits samples without a lag.
    static List<LagHistory> of(List<HistorySample> samples) {
        Map<NodeId, List<HistorySample>> byStandby = new TreeMap<>();
        samples.stream()
                .filter(sample -> sample.replicationLag() != null)
                .sorted(Comparator.comparing(HistorySample::at))
                .forEach(sample -> byStandby
                        .computeIfAbsent(sample.standby(), _ -> new ArrayList<>())
                        .add(sample));
        return byStandby.entrySet().stream()
                .map(each -> new LagHistory(each.getKey(), each.getValue()))
                .toList();
    }

    static long lagBytes(HistorySample sample) {
        return Objects.requireNonNull(sample.replicationLag()) + Objects.requireNonNullElse(sample.applyLag(), 0L);
    }

    /// Returns the sample with the largest lag. The latest one wins a tie.
    HistorySample peak() {
        return samples.stream()
                .max(Comparator.comparingLong(LagHistory::lagBytes).thenComparing(HistorySample::at))
                .orElseThrow();
    }

    /// Splits the period into `count` buckets and returns the peak lag of each, or [Sparkline#UNKNOWN] for a bucket
    /// without samples.
    long[] buckets(Instant begin, Duration length, int count) {
        long[] buckets = new long[count];
        Arrays.fill(buckets, Sparkline.UNKNOWN);
        for (HistorySample sample : samples) {
            long since = Duration.between(begin, sample.at()).toMillis();
            int bucket = Math.clamp(since * count / Math.max(1, length.toMillis()), 0, count - 1);
            buckets[bucket] = Math.max(buckets[bucket], lagBytes(sample));
        }
        return buckets;
    }
}
