package io.pgbaton.monitor.history;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.PartitionedTable;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.monitor.history.table.StoredOffsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores batches of rows in one table together with their Kafka offsets. It blocks and retries while the database
/// is down, so the backlog stays in Kafka instead of in memory.
public final class HistoryWriter<T> {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryWriter.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(3);
    private static final int MAX_LOGGED_ROW_LENGTH = 300;
    private static final long YEAR_10000_SECONDS = 253_402_300_800L;
    private static final long ALREADY_STORED = -1;

    /// Writes rows in the current transaction and returns the number of new rows.
    @FunctionalInterface
    public interface RowWriter<T> {
        long write(Connection connection, List<T> rows) throws SQLException;
    }

    /// The destination table, its partitioning timestamp and its row writer. `name` is the metric tag.
    public record Target<T>(String name, PartitionedTable table, Function<T, Instant> time, RowWriter<T> rows) {}

    private final HistoryDatabase database;
    private final Partitions partitions;
    private final Target<T> target;
    private final Counter stored;
    private final Counter refused;
    private final Timer duration;

    public HistoryWriter(HistoryDatabase database, Partitions partitions, Target<T> target, MeterRegistry metrics) {
        this.database = database;
        this.partitions = partitions;
        this.target = target;
        this.stored = rows(metrics, target.name(), "stored");
        this.refused = rows(metrics, target.name(), "refused");
        this.duration = Timer.builder("pgbaton.history.write")
                .description("Time to decode one batch, write it and commit it")
                .tag("table", target.name())
                .register(metrics);
    }

    private static Counter rows(MeterRegistry metrics, String table, String result) {
        return Counter.builder("pgbaton.history.rows")
                .description("Rows written to the history database, excluding duplicates")
                .tag("table", table)
                .tag("result", result)
                .register(metrics);
    }

    /// Blocks until all rows are stored. Returns false, storing nothing, if another monitor has already stored
    /// them. It is interrupted only at shutdown.
    public boolean store(List<T> rows, StoredOffsets.Span offsets) throws InterruptedException {
        Duration backoff = INITIAL_BACKOFF;
        while (true) {
            try {
                return attempt(rows, offsets);
            } catch (SQLException e) {
                LOG.debug("Failed to store {} rows; will retry: {}", rows.size(), HistoryDatabase.oneLine(e));
                Thread.sleep(backoff);
                backoff = backoff.multipliedBy(2).compareTo(MAX_BACKOFF) < 0 ? backoff.multipliedBy(2) : MAX_BACKOFF;
            }
        }
    }

    /// Tries a fast path first that does not inspect the rows, so that they can be decoded while they are written.
    /// Partitions normally exist already, and rows are rarely rejected.
    private boolean attempt(List<T> rows, StoredOffsets.Span offsets) throws SQLException {
        try {
            return commit(rows, offsets, target.rows());
        } catch (SQLException e) {
            if (HistoryDatabase.isUnreachable(e)) {
                throw e;
            }
        }
        createPartitions(rows);
        return commit(rows, offsets, this::write);
    }

    private boolean commit(List<T> rows, StoredOffsets.Span offsets, RowWriter<T> writer) throws SQLException {
        long begin = System.nanoTime();
        long added = database.transact(connection -> {
            long written = rows.isEmpty() ? 0 : writer.write(connection, rows);
            if (StoredOffsets.advance(connection, offsets)) {
                return written;
            }
            connection.rollback();
            return ALREADY_STORED;
        });
        if (added == ALREADY_STORED) {
            return false;
        }
        duration.record(Duration.ofNanos(System.nanoTime() - begin));
        stored.increment((double) added);
        return true;
    }

    private void createPartitions(List<T> rows) throws SQLException {
        LongStream seconds = rows.stream()
                .mapToLong(row -> target.time().apply(row).getEpochSecond())
                .filter(second -> second >= 0 && second < YEAR_10000_SECONDS);
        List<PartitionedTable.Partition> missing = partitions.missing(target.table(), seconds);
        if (!missing.isEmpty()) {
            database.transact(connection -> {
                Partitions.create(connection, missing);
                return missing.size();
            });
            partitions.markCreated(missing);
        }
    }

    /// Bisects the batch to skip rows that PostgreSQL rejects, so that they do not block the others.
    private long write(Connection connection, List<T> rows) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            long written = target.rows().write(connection, rows);
            connection.releaseSavepoint(before);
            return written;
        } catch (SQLException e) {
            if (HistoryDatabase.isUnreachable(e)) {
                throw e;
            }
            connection.rollback(before);
            if (rows.size() == 1) {
                refused.increment();
                LOG.error(
                        "Failed to store a row in the history database; skipping {}: {}",
                        truncate(rows.getFirst()),
                        HistoryDatabase.oneLine(e));
                return 0;
            }
        }
        int half = rows.size() / 2;
        return write(connection, rows.subList(0, half)) + write(connection, rows.subList(half, rows.size()));
    }

    private static String truncate(Object row) {
        String text = row.toString();
        return text.length() <= MAX_LOGGED_ROW_LENGTH ? text : text.substring(0, MAX_LOGGED_ROW_LENGTH) + " …";
    }
}
