package io.pgbaton.monitor.history.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.monitor.fixture.HistorySchema;
import io.pgbaton.monitor.fixture.RollupFixture;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.monitor.history.table.Sample;
import io.pgbaton.monitor.history.table.StoredOffsets.Span;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("monitor")
class SeriesHistoryTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final String DISKS = """
            CREATE TABLE IF NOT EXISTS repmgr.server_samples (cluster text, node_id int, at timestamptz, disk_free bigint,
                disk_size bigint, retained_wal bigint) PARTITION BY RANGE (at);
            SELECT repmgr.add_partition('server_samples', 'server_samples_all', '2020-01-01', '2100-01-01');
            """;

    private final Instant hour = Instant.now().truncatedTo(ChronoUnit.HOURS);

    @SuppressWarnings("NullAway.Init")
    private HistoryDatabase database;

    @SuppressWarnings("NullAway.Init")
    private History history;

    @BeforeEach
    void create(PostgresServer server) {
        HistorySchema.drop(server);
        database = HistorySchema.open(server);
        history = new History(database, new Partitions(), new SimpleMeterRegistry());
    }

    /// The primary writes 1,000 bytes per second. The standby's receive lag and apply lag are each `second % 60`
    /// bytes.
    private static Sample sample(Instant begin, int second) {
        Lsn written = new Lsn(10_000_000L + 1_000L * second);
        Lsn received = new Lsn(written.bytes() - second % 60);
        Sample.Progress progress =
                new Sample.Progress(written, received, new Lsn(received.bytes() - second % 60), begin);
        return new Sample(ORDERS, new NodeId(1), new NodeId(2), begin.plusSeconds(second), progress);
    }

    private ClusterSeries read(Instant from, Instant to, int points) throws History.Unavailable {
        return new SeriesHistory(database).read(ORDERS, SeriesSpan.of(from, to, points), node -> "n" + node);
    }

    @Test
    void usesSamplesForShortRangesAndRollupsForLongRanges() throws Exception {
        Instant begin = hour.minus(Duration.ofHours(2));
        history.storeSamples(
                IntStream.range(0, 600)
                        .mapToObj(second -> sample(begin, second))
                        .toList(),
                Span.NONE);
        RollupFixture.rollUp(database);

        ClusterSeries fine = read(begin, begin.plusSeconds(600), 60);
        ClusterSeries coarse = read(hour.minus(Duration.ofDays(1)), hour, 1_440);

        assertThat(fine.stepSeconds()).isEqualTo(10);
        assertThat(fine.nodes()).extracting(ClusterSeries.OfNode::name).containsExactly("n1", "n2");
        assertThat(fine.nodes().get(0).walBytesPerSecond()).hasSize(60).startsWith(null, 1_000L);
        assertThat(fine.nodes().get(0).lagBytes()).containsOnlyNulls();
        assertThat(fine.nodes().get(1).lagBytes()).hasSize(60).startsWith(18L, 38L, 58L);
        assertThat(fine.nodes().get(1).applyLagBytes()).startsWith(9L, 19L, 29L);
        assertThat(coarse.stepSeconds()).isEqualTo(60);
        assertThat(coarse.nodes().get(1).lagBytes()).hasSize(10).containsOnly(118L);
        assertThat(coarse.nodes().get(1).at()).startsWith(begin.getEpochSecond(), begin.getEpochSecond() + 60);
        assertThat(read(hour.minus(Duration.ofDays(90)), hour, 500)
                        .nodes()
                        .get(1)
                        .lagBytes())
                .containsExactly(118L);
    }

    @Test
    void usesHourlyMaximumForOldShortRange() throws Exception {
        Instant begin = hour.minus(Duration.ofHours(2));
        history.storeSamples(
                IntStream.range(0, 60).mapToObj(second -> sample(begin, second)).toList(), Span.NONE);
        RollupFixture.rollUp(database);
        database.transact(connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.executeUpdate("UPDATE repmgr.history_begins SET since = now()");
            }
        });

        ClusterSeries series = read(begin.plusSeconds(900), begin.plusSeconds(2_700), 500);

        assertThat(series.stepSeconds()).isEqualTo(3_600);
        assertThat(series.nodes().get(1).at()).containsExactly(begin.getEpochSecond());
        assertThat(series.nodes().get(1).lagBytes()).containsExactly(118L);
    }

    @Test
    void unknownLagIsAGapInTheSeries() throws Exception {
        Instant begin = hour.minus(Duration.ofHours(2));
        Sample.Progress unknown = new Sample.Progress(new Lsn(10_000_000), null, null, null);
        history.storeSamples(
                List.of(
                        sample(begin, 5),
                        new Sample(ORDERS, new NodeId(1), new NodeId(2), begin.plusSeconds(65), unknown)),
                Span.NONE);
        RollupFixture.rollUp(database);

        ClusterSeries fine = read(begin, begin.plusSeconds(600), 60);
        ClusterSeries coarse = read(hour.minus(Duration.ofDays(1)), hour, 1_440);

        assertThat(fine.nodes().get(1).lagBytes()).containsExactly(10L, null);
        assertThat(coarse.nodes().get(1).lagBytes()).containsExactly(10L, null);
    }

    @Test
    void includesDiskAndSlotSeries() throws Exception {
        database.transact(connection -> {
            try (Statement statement = connection.createStatement()) {
                statement.execute(DISKS);
                return statement.executeUpdate("INSERT INTO repmgr.server_samples (cluster, node_id, at, disk_free,"
                        + " disk_size, retained_wal) VALUES ('orders', 1, '" + hour.minusSeconds(300)
                        + "', 70, 100, 5)");
            }
        });

        ClusterSeries series = read(hour.minus(Duration.ofHours(1)), hour, 60);

        assertThat(series.nodes()).singleElement().satisfies(node -> {
            assertThat(node.diskFreeBytes()).containsExactly(70L);
            assertThat(node.diskSizeBytes()).containsExactly(100L);
            assertThat(node.retainedWalBytes()).containsExactly(5L);
            assertThat(node.lagBytes()).containsOnlyNulls();
        });
    }
}
