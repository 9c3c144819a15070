package io.pgbaton.agent.health;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.ProcessFiles;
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
    /// A process that only computes for longer than this is assumed to be in an endless loop.
    private static final long MAX_COMPUTING_NANOS = Duration.ofMinutes(10).toNanos();

    private static final Pattern TRANSFERRED = Pattern.compile("[rw]char: (\\d+)");
    private static final Pattern SWITCHES = Pattern.compile("\\nvoluntary_ctxt_switches:\\s+(\\d+)");

    private final DataDirectory directory;
    private final Pattern name;
    private @Nullable ProcessHandle process;
    private Counters last = new Counters(0, Duration.ZERO, 0, false);
    private long sampledAt = System.nanoTime();
    private long computingSince = sampledAt;
    private int busySamples;
    private int awakeSamples;

    record Counters(long bytes, Duration cpu, long switches, boolean waitsForDisk) {}

    /// `name` is the process type in the title, such as `startup` or `checkpointer`.
    public ProcessActivity(DataDirectory directory, String name) {
        this.directory = directory;
        this.name = Pattern.compile(": " + name + "(\\s*$| +(recovering|waiting|performing))");
    }

    /// Takes a sample if one is due. Must be called periodically.
    public boolean isBusy() {
        if (System.nanoTime() - sampledAt >= INTERVAL_NANOS) {
            sampledAt = System.nanoTime();
            busySamples = find().filter(found -> hasWorked(countersOf(found), sampledAt))
                            .isPresent()
                    ? busySamples + 1
                    : 0;
            awakeSamples = busySamples > 0
                            && find().filter(found -> !read(found, "status").contains("(sleeping)"))
                                    .isPresent()
                    ? awakeSamples + 1
                    : 0;
        }
        return busySamples >= BUSY_SAMPLES;
    }

    /// Like [#isBusy], but false for a process that reads between sleeps. A standby that waits for WAL reads its last
    /// pages again at every retry.
    boolean isBusyWithoutSleeping() {
        return isBusy() && awakeSamples >= BUSY_SAMPLES;
    }

    /// Returns the process title, or an empty string if the process is not running.
    String title() {
        return find().map(found -> read(found, "cmdline")).orElse("");
    }

    /// Records a sample that was taken at `nanos`, and returns whether the process has worked since the previous one.
    boolean hasWorked(Counters current, long nanos) {
        // Syncing files transfers no bytes. Unlike on a hung disk, the process keeps waking up.
        boolean syncing = current.waitsForDisk() && current.switches() != last.switches();
        boolean usesDisk = syncing || current.bytes() - last.bytes() >= BUSY_BYTES;
        boolean computes = current.cpu().minus(last.cpu()).compareTo(BUSY_CPU) >= 0;
        last = current;
        if (usesDisk || !computes) {
            computingSince = nanos;
        }
        return usesDisk || (computes && nanos - computingSince < MAX_COMPUTING_NANOS);
    }

    private static Counters countersOf(ProcessHandle process) {
        String status = read(process, "status");
        return new Counters(
                sum(TRANSFERRED, read(process, "io")),
                process.info().totalCpuDuration().orElse(Duration.ZERO),
                sum(SWITCHES, status),
                status.contains("(disk sleep)"));
    }

    private Optional<ProcessHandle> find() {
        if (process == null || !process.isAlive()) {
            process = ProcessFiles.serverProcesses(directory)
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
        return ProcessFiles.read(process.pid(), "task/" + process.pid() + "/" + file);
    }
}
