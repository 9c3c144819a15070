package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.client.Median;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/// The results of all switchovers for one client. `gap99Millis` is the nearest-rank p99, which is the maximum for
/// fewer than 100 samples. `errors` are the error messages that the client received.
public record SwitchoverRow(
        String client,
        int switchovers,
        long gapMedianMillis,
        long gap99Millis,
        long gapShortestMillis,
        List<String> errors,
        long lost) {

    public static final List<String> HEADINGS = List.of(
            "Client",
            "Switchovers",
            "Write gap: median",
            "p99",
            "min",
            "Client errors",
            "Acknowledged rows lost",
            "Target");

    public SwitchoverRow {
        errors = List.copyOf(errors);
    }

    public static SwitchoverRow of(String client, List<Long> gaps, List<String> errors, long lost) {
        return new SwitchoverRow(
                client, gaps.size(), Median.of(gaps), nearestRank(gaps), Collections.min(gaps), errors, lost);
    }

    public List<String> cells() {
        return List.of(
                client,
                Integer.toString(switchovers),
                millis(gapMedianMillis),
                millis(gap99Millis),
                millis(gapShortestMillis),
                Integer.toString(errors.size()),
                Long.toString(lost),
                "600 ms, 1,500 ms, nothing lost");
    }

    private static long nearestRank(List<Long> gaps) {
        List<Long> sorted = gaps.stream().sorted().toList();
        return sorted.get((99 * sorted.size() + 99) / 100 - 1);
    }

    private static String millis(long millis) {
        return String.format(Locale.ROOT, "%,d ms", millis);
    }
}
