package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Waits for a condition for as long as the programs involved make progress, however slow the machine is.
///
/// Progress is a log message that is new during this wait, or sustained CPU use (a JVM logs nothing while it loads
/// classes). Messages that differ only in their numbers count once, so a retry loop is not progress.
public final class ProgressWatch {

    /// Bounds the wait for a program that spins.
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// The share of one CPU that counts as progress. An idle program uses less.
    private static final double BUSY_SHARE = 0.1;

    private static final Pattern WORDS_WITH_DIGITS = Pattern.compile("[^ ]*[0-9][^ ]*");

    private final Duration stallTimeout;
    /// The length of each log when the watch was created. A restarted program repeats its earlier messages.
    private final Map<Path, Long> logStarts = new HashMap<>();

    private final Supplier<Optional<ProcessId>> process;
    private final Set<String> messages = new HashSet<>();
    private double cpuSeconds;

    /// `process` supplies the process whose CPU time counts, if it is running.
    public ProgressWatch(Duration stallTimeout, List<Path> logs, Supplier<Optional<ProcessId>> process) {
        this.stallTimeout = stallTimeout;
        logs.forEach(log -> logStarts.put(log, log.toFile().length()));
        this.process = process;
    }

    /// Returns whether `condition` became true. Gives up when `alive` is false, or after a whole stall timeout
    /// without progress.
    public boolean awaitWhile(BooleanSupplier alive, BooleanSupplier condition) {
        Deadline end = Deadline.in(LONGEST_WAIT);
        hasProgressed();
        do {
            if (Deadline.in(stallTimeout).pollingEvery(POLL_INTERVAL).awaitWhile(alive, condition)) {
                return true;
            }
        } while (alive.getAsBoolean() && !end.isExpired() && hasProgressed());
        return false;
    }

    /// Whether there was progress since the previous call.
    boolean hasProgressed() {
        double before = cpuSeconds;
        cpuSeconds = currentCpuSeconds();
        boolean logged = messages.addAll(logStarts.entrySet().stream()
                .flatMap(log -> linesOf(log.getKey(), log.getValue()))
                .map(line -> WORDS_WITH_DIGITS.matcher(line).replaceAll(""))
                .toList());
        return logged || cpuSeconds - before > BUSY_SHARE * stallTimeout.toMillis() / 1000;
    }

    private double currentCpuSeconds() {
        try {
            return process.get()
                    .map(ProcessUsage::of)
                    .map(ProcessUsage::cpuSeconds)
                    .orElse(0.0);
        } catch (FleetException _) {
            // the process has just exited
            return 0;
        }
    }

    private static Stream<String> linesOf(Path log, long start) {
        try (InputStream file = Files.newInputStream(log)) {
            file.skipNBytes(start);
            return new String(file.readAllBytes(), StandardCharsets.ISO_8859_1).lines();
        } catch (IOException _) {
            // the program has not created its log yet
            return Stream.empty();
        }
    }
}
