package io.pgbaton.fleet.client;

import java.util.List;

/// Computes medians. For an even count, the median is the mean of the two middle values.
public final class Median {

    private Median() {}

    public static long of(List<Long> values) {
        return (long) ofDoubles(values.stream().map(Long::doubleValue).toList());
    }

    public static double ofDoubles(List<Double> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("Cannot compute the median of an empty list");
        }
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
}
