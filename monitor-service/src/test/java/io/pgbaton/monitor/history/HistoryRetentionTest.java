package io.pgbaton.monitor.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.monitor.fixture.HistorySchema;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.RollupFixture;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.PartitionedTable;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.monitor.history.table.RollUps;
import io.pgbaton.monitor.history.table.Sample;
import io.pgbaton.monitor.history.table.StoredOffsets.Span;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests rollups, partitions and retention. Each test uses a new schema.
@RealPostgres
@Tag("monitor")
class HistoryRetentionTest {

    private static final ClusterId ORDERS = new ClusterId("orders");

    private final Instant hour = Instant.now().truncatedTo(ChronoUnit.HOURS);
    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private final Partitions partitions = new Partitions();

    @SuppressWarnings("NullAway.Init")
    private HistoryDatabase database;

    @SuppressWarnings("NullAway.Init")
    private History history;

    @BeforeEach
    void create(PostgresServer server) {
        HistorySchema.drop(server);
        source.setUrl(server.jdbcUrl());
        database = HistorySchema.open(server);
        history = new History(database, partitions, new SimpleMeterRegistry());
    }

    private static Sample sample(Instant at, long lag) {
        Lsn end = new Lsn(1_000_000_000 + at.toEpochMilli() % 1_000_000_000);
        Sample.Progress progress = new Sample.Progress(end, new Lsn(end.bytes() - lag), new Lsn(end.bytes() - lag), at);
        return new Sample(ORDERS, new NodeId(1), new NodeId(2), at, progress);
    }

    private String query(String sql) throws SQLException {
        return database.transact(connection -> {
            try (var statement = connection.createStatement();
                    var rows = statement.executeQuery(sql)) {
                return rows.next() ? String.valueOf(rows.getString(1)) : "";
            }
        });
    }

    @Test
    void doesNotRollUpMinuteThatStillReceivesRows() throws Exception {
        Instant before = hour.minus(Duration.ofHours(2));
        history.storeSamples(List.of(sample(before, 10), sample(before.plusSeconds(60), 20)), Span.NONE);
        RollupFixture.setLastWriteTime(database, "-5 minutes");
        history.storeSamples(List.of(sample(before.plusSeconds(70), 30)), Span.NONE);
        String minutes = "SELECT string_agg(samples::text, ' ' ORDER BY since) FROM repmgr.lag_by_minute";

        // Use one transaction, so that now() is constant.
        database.transact(connection -> {
            try (var statement = connection.createStatement()) {
                statement.execute("UPDATE repmgr.rollups_due SET noted = now() WHERE noted > now() - interval '4 min'");
            }
            assertThat(RollUps.next(connection)).as("the idle minute").isTrue();
            assertThat(RollUps.next(connection)).as("the active minute").isFalse();
            return 0;
        });
        assertThat(query(minutes)).isEqualTo("1");
        assertThat(query("SELECT count(*) FROM repmgr.lag_by_hour")).isEqualTo("0");

        RollupFixture.setLastWriteTime(database, "1 year");
        database.transact(RollUps::next);
        assertThat(query(minutes)).as("despite a write time in the future").isEqualTo("1 2");
    }

    @Test
    void storesServerSampleOnceAcrossMonitors() throws Exception {
        ServerVitals vitals = new ServerVitals(
                List.of(new ServerVitals.Volume("data", 5, 9)),
                List.of(new ServerVitals.Slot("a", 3, true), new ServerVitals.Slot("b", 7, true)),
                null,
                new ServerVitals.Ages(0, 0),
                Map.of());
        Node standby = Node.of("orders", 2);
        MonitoredCluster picture = MonitoredCluster.unknown(ORDERS)
                .with(Views.steady("orders", 1, 2))
                .with(standby.described(vitals, hour), hour)
                .with(standby.standby(1, 1, 8_000, 7_000), hour);
        ServerSamples one = new ServerSamples(database);
        one.sync(List.of(picture.at(hour)), hour);
        one.sync(List.of(picture.at(hour)), hour.plusSeconds(2));
        new ServerSamples(database).sync(List.of(picture.at(hour)), hour);

        assertThat(query("SELECT string_agg(concat_ws(' ', node_id, disk_free, disk_size, retained_wal), ',')"
                        + " FROM repmgr.server_samples"))
                .isEqualTo("2 5 9 7");
    }

    @Test
    void rollupsHaveMinMaxAverageAndLast() throws Exception {
        Instant before = hour.minus(Duration.ofHours(2));
        history.storeSamples(
                List.of(sample(before, 10), sample(before.plusSeconds(20), 70), sample(before.plusSeconds(59), 40)),
                Span.NONE);
        history.storeSamples(List.of(sample(before.plusSeconds(60), 400)), Span.NONE);
        RollupFixture.rollUp(database);
        String minute = "SELECT concat_ws(',', samples, replication_lag_min, replication_lag_max, replication_lag_avg,"
                + " replication_lag_last, primary_node_id) FROM repmgr.lag_by_";

        assertThat(query(minute + "minute WHERE since = '" + before + "'")).isEqualTo("3,10,70,40,40,1");
        assertThat(query(minute + "hour")).isEqualTo("4,10,400,130,400,1");

        history.storeSamples(List.of(sample(before.plusSeconds(30), 1_000)), Span.NONE);
        RollupFixture.rollUp(database);

        assertThat(query(minute + "minute WHERE since = '" + before + "'")).isEqualTo("4,10,1000,280,40,1");
        assertThat(query(minute + "hour")).startsWith("5,10,1000,");
        assertThat(query("SELECT count(*) FROM repmgr.rollups_due")).isEqualTo("0");
    }

    @Test
    void dropsExpiredPartitionAndServesRollups() throws Exception {
        Instant old = hour.minus(Duration.ofHours(9));
        history.storeSamples(
                IntStream.range(0, 240)
                        .mapToObj(i -> sample(old.plusSeconds(i), i))
                        .toList(),
                Span.NONE);
        history.storeSamples(List.of(sample(hour, 5)), Span.NONE);
        RollupFixture.rollUp(database);
        assertThat(query("SELECT count(*) FROM repmgr.monitoring_history")).isEqualTo("241");

        Retention retention =
                new Retention(database, partitions, Map.of(PartitionedTable.SAMPLES, Duration.ofHours(6)));
        retention.createUpcoming(Instant.now());
        retention.drop(Instant.now());

        assertThat(query("SELECT to_regclass('repmgr."
                        + PartitionedTable.SAMPLES.at(old).name() + "') IS NULL"))
                .isEqualTo("t");
        assertThat(query("SELECT string_agg(replication_lag::text, ' ' ORDER BY last_monitor_time)"
                        + " FROM repmgr.monitoring_history WHERE cluster = 'orders'"))
                .isEqualTo("59 119 179 239 5");
        assertThat(history.samples(ORDERS, Optional.empty(), new History.Period(old, hour), 1_000))
                .extracting(HistorySample::replicationLag)
                .containsExactly(59L, 119L, 179L, 239L);
        assertThat(history.samples(
                        ORDERS, Optional.empty(), new History.Period(old.plusSeconds(70), old.plusSeconds(100)), 1_000))
                .as("a short range returns the maximum of its minute")
                .extracting(HistorySample::replicationLag)
                .containsExactly(119L);
        history.storeSamples(List.of(sample(old, 1)), Span.NONE);
    }

    @Test
    void monitorWithFutureClockDropsNothing() throws Exception {
        history.storeSamples(List.of(sample(hour, 5)), Span.NONE);

        new Retention(database, partitions, Map.of(PartitionedTable.SAMPLES, Duration.ofHours(6)))
                .drop(hour.plus(Duration.ofDays(3_650)));

        assertThat(query("SELECT count(*) FROM repmgr.samples")).isEqualTo("1");
    }

    /// Overrides `pg_relation_size` to avoid writing gigabytes.
    @Test
    void precreatedPartitionOfLargeFleetHasNoClusterIndex() throws Exception {
        String last =
                PartitionedTable.SAMPLES.at(hour.minus(Duration.ofHours(1))).name();
        query("SELECT 1");
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE repmgr." + last + " ()");
            statement.execute("CREATE SCHEMA pretended");
            statement.execute(
                    "CREATE FUNCTION pretended.pg_relation_size(t regclass) RETURNS bigint STRICT LANGUAGE sql"
                            + " AS $$ SELECT CASE WHEN t::text LIKE '%" + last
                            + "' THEN 3::bigint << 30 ELSE 0 END $$");
            statement.execute(
                    "ALTER DATABASE " + connection.getCatalog() + " SET search_path = pretended, pg_catalog, public");
        }

        new Retention(database, partitions, Map.of()).createUpcoming(hour.plusSeconds(60));

        boolean isIndexed =
                database.transact(connection -> Partitions.isIndexed(connection, hour.plus(Duration.ofHours(1))));
        assertThat(isIndexed).isFalse();
    }

    @Test
    void dropsClusterIndexOnceFleetIsLarge() throws Exception {
        Retention retention = new Retention(database, partitions, Map.of());
        retention.createUpcoming(hour);

        retention.adaptToSampleRate(standbys(1_000), hour);
        assertThat(indexed()).containsExactly(true, true);

        retention.adaptToSampleRate(standbys(4_000), hour.plus(Duration.ofMinutes(1)));
        assertThat(indexed()).as("unreachable standbys produce no samples").containsExactly(true, true);

        try (var dump = source.getConnection();
                var statement = dump.createStatement()) {
            dump.setAutoCommit(false);
            statement.execute(
                    "SELECT FROM repmgr." + PartitionedTable.SAMPLES.at(hour).name());
            retention.adaptToSampleRate(standbys(4_000), hour);
            assertThat(indexed()).as("the current partition is being read").containsExactly(true, false);
        }

        retention.adaptToSampleRate(standbys(4_000), hour);
        assertThat(indexed()).containsExactly(false, false);
    }

    /// Returns standbys that send two heartbeats per second, the last at the start of the hour.
    private List<ClusterSnapshot> standbys(int count) {
        Heartbeat.Server server = new Heartbeat.Server(ServerState.RUNNING, Role.STANDBY, null, null, null);
        Heartbeat.Standing standing = new Heartbeat.Standing(Term.NONE, Term.NONE, Term.NONE, 0);
        Heartbeat heartbeat =
                new Heartbeat(ORDERS, new NodeId(2), new Heartbeat.Beat("boot", 1, 500), standing, server);
        return Collections.nCopies(
                count, MonitoredCluster.unknown(ORDERS).with(heartbeat, hour).at(hour));
    }

    /// Returns whether the sample partitions of this hour and the next are indexed.
    private List<Boolean> indexed() throws SQLException {
        return database.transact(connection -> List.of(
                Partitions.isIndexed(connection, hour),
                Partitions.isIndexed(connection, hour.plus(Duration.ofHours(1)))));
    }

    /// Callers treat a short page as the last one.
    @Test
    void invalidRowDoesNotShortenPage() throws Exception {
        history.storeEvents(
                List.of(
                        Views.event("orders", "one", EventKind.SERVER_UP, "up", hour),
                        Views.event("orders", "two", EventKind.SERVER_DOWN, "down", hour)),
                Span.NONE);
        database.transact(connection -> {
            try (var statement = connection.createStatement()) {
                return statement.executeUpdate("INSERT INTO repmgr.events (cluster, node_id, event, event_id, severity,"
                        + " term, logged) SELECT 'orders', 2, 'server_up', 'an id of before', 'NOTICE', 3, max(logged)"
                        + " FROM repmgr.events");
            }
        });

        assertThat(history.events(new EventFilter(Optional.of(ORDERS), Optional.empty(), Optional.empty(), 2)))
                .extracting(ClusterEvent::id)
                .containsExactly("two", "one");
    }

    @Test
    void migrationKeepsExistingRows() throws Exception {
        HistorySchema.migrations(source, "31").migrate();
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("INSERT INTO repmgr.monitoring_history SELECT 'orders', 1, 2, date_trunc('minute', now())"
                    + " - n * interval '10 seconds', now(), '0/2', '0/1', n, 0 FROM generate_series(1, 600) n");
            statement.execute("INSERT INTO repmgr.events (cluster, node_id, event, details, event_id, severity, term,"
                    + " logged) SELECT 'orders', 2, 'server_up', 'up', 'old-' || n, 'NOTICE', 3, now() - n * interval '1 day'"
                    + " FROM generate_series(1, 700) n");
        }

        history.storeSamples(List.of(sample(Instant.now(), 5)), Span.NONE);
        ClusterEvent known = Views.event("orders", "old-1", EventKind.SERVER_UP, "up", Instant.now());
        ClusterEvent fresh = Views.event("orders", "new-1", EventKind.SERVER_DOWN, "down", Instant.now());
        history.storeEvents(List.of(known, fresh), Span.NONE);

        assertThat(query("SELECT count(*) FROM repmgr.monitoring_history")).isEqualTo("601");
        assertThat(query("SELECT count(*) FROM repmgr.events")).isEqualTo("701");
        assertThat(history.events(new EventFilter(Optional.of(ORDERS), Optional.empty(), Optional.empty(), 2)))
                .extracting(ClusterEvent::id)
                .containsExactly("new-1", "old-1");
        assertThat(history.samples(
                        ORDERS,
                        Optional.empty(),
                        new History.Period(
                                Instant.now().minusSeconds(600), Instant.now().plusSeconds(60)),
                        1_000))
                .hasSizeGreaterThan(50);
        while (query("SELECT coalesce(sum(samples), 0) < 600 FROM repmgr.lag_by_minute")
                .equals("t")) {
            assertThat(database.transact(RollUps::next)).isTrue();
        }
        assertThat(query("SELECT count(*) FROM repmgr.monitoring_history"))
                .as("rollups do not duplicate raw samples")
                .isEqualTo("601");

        database.transact(connection -> {
            Partitions.dropLegacySamples(
                    connection, Duration.ofDays(30), Instant.now().plus(Duration.ofDays(31)));
            return 0;
        });
        assertThat(Integer.parseInt(query("SELECT count(*) FROM repmgr.samples_before")))
                .isZero();
        assertThat(query("SELECT sum(samples) >= 600 FROM repmgr.lag_by_minute"))
                .isEqualTo("t");
    }
}
