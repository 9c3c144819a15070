package io.pgbaton.monitor.kafka;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.history.HeartbeatSampler;
import io.pgbaton.monitor.history.table.Sample;
import io.pgbaton.monitor.history.table.SampleTable;
import io.pgbaton.monitor.history.table.StoredOffsets;
import io.pgbaton.service.jdbc.Migrations;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.NullMarked;
import org.postgresql.PGConnection;

/// Compares the rate at which the monitor stores samples in PostgreSQL with a bare COPY of the same rows. `./bench
/// copy` runs it as `HistoryBench JDBC-URL [ROWS [SECONDS]]`, and it prints one line of JSON.
///
/// The measurement starts from raw Kafka records and includes parsing, sampling, COPY and commit, in batches of one
/// poll. Use a dedicated database, because tables in its `repmgr` schema are truncated.
@NullMarked
public final class HistoryBench {

    private static final int BATCH = 10_000;
    private static final int CLUSTERS = 1_000;
    private static final int STANDBYS = 2;
    private static final int WARM_UP_ROWS = 100_000;
    /// Each round takes one or two seconds and can vary by a factor of two.
    private static final int ROUNDS = 5;

    private static final String PARTITION = "samples_of_bench";

    private final Connection connection;

    private HistoryBench(Connection connection) {
        this.connection = connection;
    }

    public static void main(String[] arguments) throws SQLException, IOException, InterruptedException {
        if (arguments.length == 0) {
            throw new IllegalArgumentException("usage: HistoryBench JDBC-URL [ROWS [SECONDS]]");
        }
        int rows = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 500_000;
        int seconds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 0;
        Migrations.apply(Flyway.configure()
                .dataSource(arguments[0], null, null)
                .locations("db/history")
                .schemas("repmgr")
                .load());
        try (Connection connection = DriverManager.getConnection(arguments[0])) {
            connection.setAutoCommit(false);
            HistoryBench bench = new HistoryBench(connection);
            bench.createPartition();
            bench.measureService(new HeartbeatSampler(), 0, WARM_UP_ROWS);
            bench.measureBareCopy(WARM_UP_ROWS);
            HeartbeatSampler sampler = new HeartbeatSampler();
            double[] bareSeconds = new double[ROUNDS];
            double[] serviceSeconds = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                bareSeconds[round] = bench.measureBareCopy(rows);
                serviceSeconds[round] = bench.measureService(sampler, 0, rows);
            }
            double bare = rows / median(bareSeconds);
            double service = rows / median(serviceSeconds);
            long firstHeap = heapInUse(sampler);
            long begin = System.nanoTime();
            for (int written = rows; since(begin) < seconds; written += rows) {
                bench.measureService(sampler, written, rows);
            }
            System.out.println(String.format(
                    Locale.ROOT,
                    "{\"rows\":%d,\"bareCopyRowsPerSecond\":%.0f,\"historyRowsPerSecond\":%.0f,\"ratio\":%.2f,"
                            + "\"firstHeapBytes\":%d,\"lastHeapBytes\":%d}",
                    rows,
                    bare,
                    service,
                    service / bare,
                    firstHeap,
                    heapInUse(sampler)));
        }
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /// Measures the heap including the sampler's state, which is what could grow.
    private static long heapInUse(HeartbeatSampler sampler) {
        try {
            MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
            memory.gc();
            return memory.getHeapMemoryUsage().getUsed();
        } finally {
            Reference.reachabilityFence(sampler);
        }
    }

    /// Creates one partition without an index by cluster, as used for a large fleet.
    private void createPartition() throws SQLException {
        execute("SELECT repmgr.add_partition('samples', '%s', '%s', '%s')"
                .formatted(PARTITION, at(0), at(Integer.MAX_VALUE)));
    }

    /// Returns the seconds taken by one COPY of pre-encoded rows.
    private double measureBareCopy(int rows) throws SQLException, IOException {
        execute("DROP TABLE IF EXISTS repmgr.bare_copy");
        execute("CREATE TABLE repmgr.bare_copy (LIKE repmgr." + PARTITION + " INCLUDING ALL)");
        HeartbeatSampler sampler = new HeartbeatSampler();
        List<Sample> samples = new ArrayList<>(rows);
        for (int i = 0; i < rows; i++) {
            sampler.sample(heartbeat(i), at(i)).ifPresent(samples::add);
        }
        byte[] bytes = SampleTable.rows(samples);
        long begin = System.nanoTime();
        connection
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY repmgr.bare_copy FROM STDIN (FORMAT binary)", new ByteArrayInputStream(bytes));
        connection.commit();
        double seconds = since(begin);
        execute("DROP TABLE repmgr.bare_copy");
        return seconds;
    }

    /// Returns the seconds taken by the monitor's write path, excluding the time to build the Kafka records.
    private double measureService(HeartbeatSampler sampler, int from, int rows)
            throws SQLException, InterruptedException {
        execute("TRUNCATE repmgr.samples, repmgr.rollups_due, repmgr.positions");
        MeteredDecoder<Report> reports = new MeteredDecoder<>(
                Topic.HEARTBEATS, "bench", Report.class, new SimpleMeterRegistry(), System.err::println);
        StoredTopic<Sample> topic = new StoredTopic<>(
                _ -> Map.of(),
                entry -> reports.map(
                        entry, report -> sampler.sample((Heartbeat) report, MeteredDecoder.timestamp(entry))),
                this::store);
        double seconds = 0;
        for (int first = from; first < from + rows; first += BATCH) {
            ConsumerRecords<byte[], byte[]> polled = polled(first, Math.min(first + BATCH, from + rows));
            long begin = System.nanoTime();
            topic.process(polled);
            seconds += since(begin);
        }
        requireStored(rows);
        return seconds;
    }

    private boolean store(List<Sample> samples, StoredOffsets.Span span) {
        try {
            SampleTable.write(connection, samples);
            StoredOffsets.advance(connection, span);
            connection.commit();
            return true;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void requireStored(int rows) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM repmgr.samples")) {
            if (!count.next() || count.getLong(1) != rows) {
                throw new IllegalStateException(count.getLong(1) + " of " + rows + " rows are stored");
            }
        }
    }

    /// Allocates the records partition by partition, like the Kafka client, so that their memory order matches the
    /// read order.
    private static ConsumerRecords<byte[], byte[]> polled(int from, int to) {
        Map<Integer, List<Fetched>> fetched =
                IntStream.range(from, to).mapToObj(Fetched::of).collect(Collectors.groupingBy(Fetched::partition));
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records = new HashMap<>();
        fetched.forEach((partition, all) -> records.put(
                new TopicPartition(Topic.HEARTBEATS.topicName(), partition),
                all.stream().map(Fetched::record).toList()));
        return new ConsumerRecords<>(records, Map.of());
    }

    private record Fetched(int row, int partition, String key, String value) {

        static Fetched of(int row) {
            Heartbeat heartbeat = heartbeat(row);
            String key = heartbeat.cluster().name();
            int partition = new Placement(Topic.DEFAULT_PARTITIONS).partitionOf(key.getBytes(StandardCharsets.UTF_8));
            return new Fetched(row, partition, key, new String(JsonCodec.write(heartbeat), StandardCharsets.UTF_8));
        }

        ConsumerRecord<byte[], byte[]> record() {
            return new ConsumerRecord<>(
                    Topic.HEARTBEATS.topicName(),
                    partition,
                    row,
                    at(row).toEpochMilli(),
                    TimestampType.LOG_APPEND_TIME,
                    key.length(),
                    value.length(),
                    key.getBytes(StandardCharsets.UTF_8),
                    value.getBytes(StandardCharsets.UTF_8),
                    new RecordHeaders(),
                    Optional.empty());
        }
    }

    private static Instant at(int row) {
        return Instant.EPOCH.plusMillis(1_750_000_000_000L + row / (CLUSTERS * STANDBYS) * 500L);
    }

    private static Heartbeat heartbeat(int row) {
        ClusterId cluster = new ClusterId("cluster-" + row / STANDBYS % CLUSTERS);
        NodeId node = new NodeId(2 + row % STANDBYS);
        Lsn received = new Lsn(0x1000_0000L + row * 64L);
        Heartbeat.Server server = new Heartbeat.Server(
                ServerState.RUNNING,
                Role.STANDBY,
                new SystemId("7301234567890123456"),
                new Heartbeat.Wal(new Timeline(3), null, received, received, received),
                new Heartbeat.Replication(new NodeId(1), "streaming", 0L, 0L, List.of()));
        return new Heartbeat(
                cluster,
                node,
                new Heartbeat.Beat("0f8fad5b-d9cb-469f-a165-70867728950e", row, 500),
                new Heartbeat.Standing(new Term(3), new Term(3), Term.NONE, 12),
                server);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
        connection.commit();
    }

    private static double since(long beginNanos) {
        return (System.nanoTime() - beginNanos) / 1e9;
    }
}
