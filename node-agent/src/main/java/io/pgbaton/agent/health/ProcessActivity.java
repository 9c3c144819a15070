package io.pgbaton.agent.health;

import io.pgbaton.agent.postgres.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Detects whether a background process of the server is working, from its counters in `/proc`. This needs no
/// connection, and also covers work that moves no WAL position, such as the replay of `CREATE DATABASE`.
public final class ProcessActivity {
    private static final long INTERVAL_NANOS = Duration.ofMillis(400).toNanos();
    /// A process that waits for WAL also wakes up and reads, but not continuously.
    private static final int BUSY_SAMPLES = 3;

    private static final long BUSY_BYTES = 32 * 1024;
    private static final Duration BUSY_CPU = Duration.ofMillis(20);
    private static final Pattern TRANSFERRED = Pattern.compile("[rw]char: (\\d+)");
    private static final Pattern SWITCHES = Pattern.compile("\\nvoluntary_ctxt_switches:\\s+(\\d+)");

    private final DataDirectory directory;
    private final Pattern name;
    private @Nullable ProcessHandle process;
    private Counters last = new Counters(0, Duration.ZERO, 0);
    private long sampledAt = System.nanoTime();
    private int busySamples;

    private record Counters(long bytes, Duration cpu, long switches) {}

    /// `name` is the process type in the title, such as `startup` or `checkpointer`.
    public ProcessActivity(DataDirectory directory, String name) {
        this.directory = directory;
        this.name = Pattern.compile(": " + name + "(\\s*$| +(recovering|waiting|performing))");
    }

    /// Takes a sample if one is due. Must be called periodically.
    public boolean isBusy() {
        if (System.nanoTime() - sampledAt >= INTERVAL_NANOS) {
            sampledAt = System.nanoTime();
            busySamples = find().filter(this::hasWorked).isPresent() ? busySamples + 1 : 0;
        }
        return busySamples >= BUSY_SAMPLES;
    }

    /// Returns the process title, or an empty string if the process is not running.
    String title() {
        return find().map(found -> read(found, "cmdline")).orElse("");
    }

    private boolean hasWorked(ProcessHandle found) {
        Counters before = last;
        String status = read(found, "status");
        last = new Counters(
                sum(TRANSFERRED, read(found, "io")),
                found.info().totalCpuDuration().orElse(Duration.ZERO),
                sum(SWITCHES, status));
        // Syncing files transfers no bytes. Unlike on a hung disk, the process keeps waking up.
        boolean syncing = status.contains("(disk sleep)") && last.switches() != before.switches();
        return syncing
                || last.bytes() - before.bytes() >= BUSY_BYTES
                || last.cpu().minus(before.cpu()).compareTo(BUSY_CPU) >= 0;
    }

    private Optional<ProcessHandle> find() {
        if (process == null || !process.isAlive()) {
            process = directory.postmaster().flatMap(postmaster -> ProcessHandle.of(postmaster.pid())).stream()
                    .flatMap(ProcessHandle::children)
                    .filter(child -> name.matcher(read(child, "cmdline")).find())
                    .findAny()
                    .orElse(null);
        }
        return Optional.ofNullable(process);
    }

    private static long sum(Pattern counter, String text) {
        return counter.matcher(text)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }

    /// Reads the file of the main thread, whose counters exclude child processes such as `restore_command`.
    private static String read(ProcessHandle process, String file) {
        String pid = Long.toString(process.pid());
        try {
            return Files.readString(Path.of("/proc", pid, "task", pid, file), StandardCharsets.ISO_8859_1)
                    .replace('\0', ' ');
        } catch (IOException e) {
            return ""; // The process has exited.
        }
    }
}
