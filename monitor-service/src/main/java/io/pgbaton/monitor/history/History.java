package io.pgbaton.monitor.history;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.fleet.HistoryCleanup;
import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.monitor.history.table.AuditTable;
import io.pgbaton.monitor.history.table.EventTable;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.NewestSamples;
import io.pgbaton.monitor.history.table.PartitionedTable;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.monitor.history.table.Sample;
import io.pgbaton.monitor.history.table.SampleTable;
import io.pgbaton.monitor.history.table.StoredOffsets;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The facade for reading and writing the history database.
@ApplicationScoped
public class History {

    private static final Logger LOG = LoggerFactory.getLogger(History.class);

    private final HistoryDatabase database;
    private final HistoryWriter<Sample> samples;
    private final HistoryWriter<ClusterEvent> events;

    public History(HistoryDatabase database, Partitions partitions, MeterRegistry metrics) {
        this.database = database;
        NewestSamples newest = new NewestSamples();
        this.samples = new HistoryWriter<>(
                database,
                partitions,
                new HistoryWriter.Target<>(
                        "monitoring_history", PartitionedTable.SAMPLES, Sample::at, (connection, rows) -> {
                            long written = SampleTable.write(connection, rows);
                            newest.write(connection, rows);
                            return written;
                        }),
                metrics);
        this.events = new HistoryWriter<>(
                database,
                partitions,
                new HistoryWriter.Target<>("events", PartitionedTable.EVENTS, ClusterEvent::order, History::write),
                metrics);
    }

    private static long write(Connection connection, List<ClusterEvent> events) throws SQLException {
        long added = EventTable.write(connection, events);
        AuditTable.write(connection, events);
        return added;
    }

    /// Thrown when the history database is unavailable. The message is suitable for users.
    public static final class Unavailable extends Exception {
        private static final long serialVersionUID = 1;

        public Unavailable(SQLException cause) {
            super("the history database is unavailable: " + HistoryDatabase.oneLine(cause), cause);
        }
    }

    /// Stores samples, blocking while the database is unavailable. Returns false if another monitor has already
    /// stored these offsets; the caller must then reload its position.
    public boolean storeSamples(List<Sample> rows, StoredOffsets.Span read) throws InterruptedException {
        return samples.store(rows, read);
    }

    /// Stores events in the same way as [#storeSamples].
    public boolean storeEvents(List<ClusterEvent> rows, StoredOffsets.Span read) throws InterruptedException {
        return events.store(rows, read);
    }

    /// Returns the next offset to store for each partition that has stored records.
    public Map<Integer, Long> storedUpTo(String topic) throws Unavailable {
        return read(connection -> StoredOffsets.read(connection, topic));
    }

    /// Returns the key under which the offsets of this topic ID are stored, for [#storedUpTo] and
    /// [StoredOffsets.Span]. `reaches` checks whether the topic is long enough for offsets that were stored without
    /// a topic ID.
    public String positionKey(String topic, String topicId, Predicate<Map<Integer, Long>> reaches) throws Unavailable {
        Optional<String> known = read(connection -> TopicLogTable.find(connection, topic, topicId));
        if (known.isPresent()) {
            return known.get();
        }
        boolean mayContinue = reaches.test(storedUpTo(topic));
        String key = read(connection -> TopicLogTable.register(connection, topic, topicId, mayContinue));
        if (!key.equals(topic)) {
            LOG.warn(
                    "Topic {} is a new log (topic ID {}): Kafka lost its data, the topic was recreated, or this is"
                            + " another Kafka cluster. The history resumes from the beginning of the new log.",
                    topic,
                    topicId);
        }
        return key;
    }

    /// A time range from `from` (inclusive) to `to` (exclusive).
    public record Period(Instant from, Instant to) {}

    /// Returns the newest `limit` samples of the period, oldest first.
    public List<HistorySample> samples(ClusterId cluster, Optional<NodeId> standby, Period period, int limit)
            throws Unavailable {
        SampleTable.Range range = new SampleTable.Range(cluster, standby, period.from(), period.to(), limit);
        return read(connection -> SampleTable.read(connection, range));
    }

    /// Returns matching events, newest first. Fails immediately if the database was unreachable a moment ago.
    public List<ClusterEvent> events(EventFilter filter) throws Unavailable {
        if (database.failedRecently()) {
            throw new Unavailable(new SQLException("the last connection attempt failed"));
        }
        return read(connection -> EventTable.read(connection, filter));
    }

    /// Returns audit entries after a position, oldest first. Without a position, returns the newest first.
    public List<AuditEntry> audit(OptionalLong after, int limit) throws Unavailable {
        return read(connection -> after.isPresent()
                ? AuditTable.after(connection, after.getAsLong(), limit)
                : AuditTable.newest(connection, limit));
    }

    /// Deletes samples for a few seconds at most, and emits an event when the cleanup is complete. `term` is the
    /// cluster's current term.
    public HistoryCleanup.Done cleanUp(HistoryCleanup request, Term term, Instant now) throws Unavailable {
        try {
            return new SampleCleanup(database, request, now).run(term);
        } catch (SQLException e) {
            throw new Unavailable(e);
        }
    }

    private <T> T read(HistoryDatabase.Work<T> query) throws Unavailable {
        try {
            return database.transact(query);
        } catch (SQLException e) {
            throw new Unavailable(e);
        }
    }
}
