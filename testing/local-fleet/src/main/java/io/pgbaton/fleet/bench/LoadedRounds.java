package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.FleetLayout;
import io.pgbaton.fleet.chaos.FleetSpec;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.client.Median;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Runs a [LoadedSeries] on a new fleet for each round, and compares pgbaton with the script of the same round.
record LoadedRounds(int rounds, boolean secured, Optional<Path> logs, ConsoleOutput console) {

    private static final int MAX_RATIO = 2;

    private static final List<String> HEADINGS = List.of(
            "Fault",
            "Write gap",
            "pgbench gap",
            "90 % of throughput",
            "Whole",
            "Transactions per second",
            "Rows lost",
            "Target",
            "");

    List<FailoverRow> rows() {
        Map<LoadedFault, List<LoadedSample>> samples = new EnumMap<>(LoadedFault.class);
        FleetSpec spec = PgbenchDatabase.tuned(FleetSpec.of(secured, List.of()));
        for (int round = 1; round <= rounds; round++) {
            String name = "loaded-" + round;
            try (HostFleet hosts = HostFleet.start(
                    FleetLayout.STANDARD, Set.of(), spec, logs.map(directory -> directory.resolve(name)), console)) {
                hosts.asOperator(() -> LoadedSeries.measureOn(hosts, console))
                        .forEach((fault, sample) -> samples.computeIfAbsent(fault, _ -> new ArrayList<>())
                                .add(sample));
            }
        }
        return samples.entrySet().stream()
                .map(entry -> row(
                        entry.getKey(),
                        entry.getValue(),
                        entry.getKey().baseline().map(samples::get).orElse(List.of())))
                .toList();
    }

    /// `scripted` holds the baseline of each round, or is empty.
    static FailoverRow row(LoadedFault fault, List<LoadedSample> samples, List<LoadedSample> scripted) {
        List<String> missed = new ArrayList<>();
        for (int round = 0; round < scripted.size(); round++) {
            ClientImpact client = samples.get(round).client();
            long limit = MAX_RATIO * scripted.get(round).client().gapMillis();
            Expectation expectation = Expectation.failover(
                    fault == LoadedFault.HOST_LOSS ? Expectation.Loss.UNRECEIVED : Expectation.Loss.NONE,
                    Duration.ofMillis(limit));
            Stream.concat(expectation.broken(client).stream(), expectation.late(client).stream())
                    .reduce((one, other) -> one + "; " + other)
                    .ifPresent(missed::add);
        }
        List<Long> gaps =
                samples.stream().map(sample -> sample.client().gapMillis()).toList();
        return new FailoverRow(
                fault.label(),
                samples.size(),
                Median.of(gaps),
                Collections.max(gaps),
                samples.stream()
                        .mapToLong(sample -> sample.client().conflicts())
                        .sum(),
                samples.stream().mapToLong(sample -> sample.client().lost()).sum(),
                median(samples, sample -> sample.client().backMillis()),
                median(samples, sample -> sample.pgbench().perSecond()),
                scripted.isEmpty()
                        ? ""
                        : "at most "
                                + FailoverRow.millis(MAX_RATIO
                                        * median(
                                                scripted,
                                                sample -> sample.client().gapMillis())),
                missed.size(),
                missed,
                samples);
    }

    static List<List<String>> table(List<FailoverRow> rows) {
        return Stream.concat(Stream.of(HEADINGS), rows.stream().map(LoadedRounds::cells))
                .toList();
    }

    private static List<String> cells(FailoverRow row) {
        List<Long> recovered = row.loaded().stream()
                .flatMap(sample -> Stream.ofNullable(sample.pgbench().recoveredMillis()))
                .toList();
        return List.of(
                row.fault(),
                FailoverRow.millis(row.gapMedianMillis()),
                FailoverRow.millis(
                        median(row.loaded(), sample -> sample.pgbench().gapMillis())),
                recovered.size() < row.rounds() ? "not reached" : FailoverRow.millis(Median.of(recovered)),
                row.wholeMedianMillis() == 0 ? "–" : FailoverRow.millis(row.wholeMedianMillis()),
                Long.toString(row.writesPerSecond()),
                Long.toString(row.lost()),
                row.aim(),
                row.aim().isEmpty() ? "" : row.verdict());
    }

    private static long median(List<LoadedSample> samples, Function<LoadedSample, Long> value) {
        return Median.of(samples.stream().map(value).toList());
    }
}
