package io.pgbaton.fleet.chaos.soak;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The operations of the soak's clients, and the rules that they must satisfy. Pure.
record SoakHistory(List<Append> appends, List<Read> reads) {

    private static final int MAX_EXAMPLES = 5;

    enum Result {
        ACKNOWLEDGED,
        /// The operation certainly had no effect.
        FAILED,
        /// The commit was sent, but not confirmed.
        UNKNOWN
    }

    /// The insertion of a unique value. `timeline` is that of the server, and `endNanos` is monotonic.
    /// `synchronous` is true if the server had synchronous standbys before and after the commit.
    record Append(long value, Result result, int node, int timeline, long endNanos, boolean synchronous) {}

    /// A query on a primary for the values between `from` and `to`, inclusive.
    record Read(long from, long to, Result result, Set<Long> values, long startNanos) {}

    /// A `node_rejoin` event that reports discarded WAL, starting on `timeline`. `transactions` is empty if the
    /// event states that their number is unknown.
    record ReportedLoss(int node, int timeline, OptionalLong transactions, long atNanos) {

        private boolean covers(Append append) {
            return node == append.node() && timeline <= append.timeline() && atNanos - append.endNanos() > 0;
        }
    }

    long count(Result result) {
        return appends.stream().filter(append -> append.result() == result).count();
    }

    /// Returns the acknowledged appends whose values are not among `surviving`.
    List<Append> lost(Set<Long> surviving) {
        return appends.stream()
                .filter(append -> append.result() == Result.ACKNOWLEDGED && !surviving.contains(append.value()))
                .toList();
    }

    /// Returns the violations, given the values that exist at the end.
    List<String> violations(SoakMode mode, Set<Long> surviving, List<ReportedLoss> reports) {
        NavigableMap<Long, Append> byValue = new TreeMap<>();
        appends.forEach(append -> byValue.put(append.value(), append));
        return Stream.of(
                        describe(
                                        "acknowledged values were lost in " + mode + " mode",
                                        lost(surviving).stream()
                                                .filter(mode::protects)
                                                .toList())
                                .or(() -> describe(
                                        "acknowledged values were lost without a report",
                                        unreported(surviving, reports))),
                        describe(
                                "values were read although their append failed or never ran",
                                phantoms(byValue, surviving)),
                        describe("acknowledged values were missing from a later read", missed(byValue, surviving)))
                .flatMap(Optional::stream)
                .toList();
    }

    /// Returns the lost appends that no report accounts for. Each reported transaction accounts for one append.
    List<Append> unreported(Set<Long> surviving, List<ReportedLoss> reports) {
        Set<Append> remaining = new LinkedHashSet<>(lost(surviving));
        for (ReportedLoss report : reports) {
            remaining.stream()
                    .filter(report::covers)
                    .limit(report.transactions().orElse(Long.MAX_VALUE))
                    .toList()
                    .forEach(remaining::remove);
        }
        return List.copyOf(remaining);
    }

    private List<Long> phantoms(Map<Long, Append> byValue, Set<Long> surviving) {
        return Stream.concat(surviving.stream(), reads.stream().flatMap(read -> read.values().stream()))
                .filter(value -> {
                    Append append = byValue.get(value);
                    return append == null || append.result() == Result.FAILED;
                })
                .distinct()
                .toList();
    }

    /// A value that is also missing at the end is a loss, not a stale read.
    private List<Append> missed(NavigableMap<Long, Append> byValue, Set<Long> surviving) {
        return reads.stream()
                .filter(read -> read.result() == Result.ACKNOWLEDGED)
                .flatMap(read -> byValue.subMap(read.from(), true, read.to(), true).values().stream()
                        .filter(append -> read.startNanos() - append.endNanos() > 0
                                && !read.values().contains(append.value())))
                .filter(append -> append.result() == Result.ACKNOWLEDGED && surviving.contains(append.value()))
                .distinct()
                .toList();
    }

    private static Optional<String> describe(String what, List<?> cases) {
        return cases.isEmpty()
                ? Optional.empty()
                : Optional.of(cases.size() + " " + what + ", such as "
                        + cases.subList(0, Math.min(MAX_EXAMPLES, cases.size())));
    }
}
