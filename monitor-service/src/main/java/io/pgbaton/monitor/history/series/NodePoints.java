package io.pgbaton.monitor.history.series;

import io.pgbaton.contracts.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Accumulates one node's chart points from several tables.
final class NodePoints {

    /// No WAL rate is computed across a longer gap.
    private static final int MAX_GAP_STEPS = 5;

    private final SortedMap<Long, Point> points = new TreeMap<>();

    /// One point. `written` is a WAL position.
    private static final class Point {
        private @Nullable Long lag;
        private @Nullable Long applyLag;
        private @Nullable Long written;
        private @Nullable Disk disk;
    }

    /// Disk values; null if unknown.
    record Disk(
            @Nullable Long free,
            @Nullable Long size,
            @Nullable Long retained) {}

    private Point at(long second) {
        return points.computeIfAbsent(second, _ -> new Point());
    }

    void addLag(long second, @Nullable Long lag, @Nullable Long applyLag) {
        Point point = at(second);
        point.lag = larger(point.lag, lag);
        point.applyLag = larger(point.applyLag, applyLag);
    }

    void addWritten(long second, @Nullable Long position) {
        Point point = at(second);
        point.written = larger(point.written, position);
    }

    void addDisk(long second, Disk disk) {
        at(second).disk = disk;
    }

    private static @Nullable Long larger(@Nullable Long one, @Nullable Long other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return (Long) Math.max(one, other);
    }

    ClusterSeries.OfNode of(NodeId node, String name, long stepSeconds) {
        return new ClusterSeries.OfNode(
                node,
                name,
                List.copyOf(points.keySet()),
                column(point -> point.lag),
                column(point -> point.applyLag),
                rates(stepSeconds),
                column(point -> point.disk == null ? null : point.disk.free()),
                column(point -> point.disk == null ? null : point.disk.size()),
                column(point -> point.disk == null ? null : point.disk.retained()));
    }

    private List<@Nullable Long> column(Function<Point, @Nullable Long> getter) {
        List<@Nullable Long> values = new ArrayList<>(points.size());
        points.values().forEach(point -> values.add(getter.apply(point)));
        return values;
    }

    private List<@Nullable Long> rates(long stepSeconds) {
        List<@Nullable Long> rates = new ArrayList<>(points.size());
        long lastAt = 0;
        Long last = null;
        for (Map.Entry<Long, Point> entry : points.entrySet()) {
            Long written = entry.getValue().written;
            long seconds = entry.getKey() - lastAt;
            rates.add(
                    written != null && last != null && written >= last && seconds <= MAX_GAP_STEPS * stepSeconds
                            ? (Long) ((written - last) / seconds)
                            : null);
            if (written != null) {
                last = written;
                lastAt = entry.getKey();
            }
        }
        return rates;
    }
}
