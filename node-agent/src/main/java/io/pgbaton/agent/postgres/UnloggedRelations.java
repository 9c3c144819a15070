package io.pgbaton.agent.postgres;

import java.io.File;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/// Counts unlogged relations in all databases by their initialization forks. PostgreSQL empties them whenever it
/// starts in recovery, which a managed server always does (rule L5).
public final class UnloggedRelations {

    /// From `pg_tblspc`: tablespace, version, database, file.
    private static final int MAX_DEPTH = 4;

    private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    /// Limits the scans to a thousandth of the time.
    private static final long IDLE_FACTOR = 1_000;

    private final DataDirectory directory;
    private long count;
    private long nextScan = System.nanoTime();

    public UnloggedRelations(DataDirectory directory) {
        this.directory = directory;
    }

    /// Returns the result of the last scan, after repeating it if it is due.
    public long count() {
        long started = System.nanoTime();
        if (started - nextScan >= 0) {
            count = countIn(directory.path().resolve("base").toFile(), 2)
                    + countIn(directory.path().resolve("pg_tblspc").toFile(), MAX_DEPTH);
            nextScan = started + Math.max(MIN_INTERVAL_NANOS, IDLE_FACTOR * (System.nanoTime() - started));
        }
        return count;
    }

    private static long countIn(File directory, int depth) {
        Stream<String> names = Stream.of(Objects.requireNonNullElse(directory.list(), new String[0]));
        return depth == 1
                ? names.filter(name -> name.endsWith("_init")).count()
                : names.mapToLong(name -> countIn(new File(directory, name), depth - 1))
                        .sum();
    }
}
