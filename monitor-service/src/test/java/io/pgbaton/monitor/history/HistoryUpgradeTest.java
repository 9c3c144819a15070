package io.pgbaton.monitor.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.monitor.fixture.HistorySchema;
import io.pgbaton.monitor.history.table.SampleTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Opens history databases of earlier formats that contain users' views and grants.
@RealPostgres
@Tag("monitor")
class HistoryUpgradeTest {

    private static final String FORMAT_1 = "1";
    private static final String FORMAT_2 = "34";

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    @BeforeEach
    void createFormat1(PostgresServer postgres) {
        postgres.execute("""
                DROP SCHEMA IF EXISTS repmgr CASCADE;
                DO $$ BEGIN
                    CREATE ROLE history_owner;
                    CREATE ROLE "Report User";
                EXCEPTION WHEN duplicate_object THEN NULL;
                END $$;
                CREATE SCHEMA repmgr AUTHORIZATION history_owner;
                GRANT CREATE ON SCHEMA public TO history_owner
                """);
        source.setUrl(postgres.jdbcUrl());
        source.setOptions("-c role=history_owner");
        migrateTo(FORMAT_1);
        postgres.execute("""
                GRANT SELECT ON repmgr.monitoring_history, repmgr.replication_status TO "Report User";
                GRANT SELECT (event) ON repmgr.events TO "Report User";
                CREATE VIEW public.lag WITH (security_barrier) AS SELECT * FROM repmgr.monitoring_history;
                CREATE VIEW public.kinds AS SELECT event FROM repmgr.events;
                ALTER VIEW public.lag OWNER TO history_owner;
                INSERT INTO repmgr.monitoring_history
                VALUES ('orders', 1, 2, now() - interval '20 days', NULL, '0/10', '0/9', 7, 0);
                INSERT INTO repmgr.events (cluster, node_id, event, event_id, severity, term)
                VALUES ('orders', 1, 'server_down', 'old', 'ERROR', 3)
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {FORMAT_1, FORMAT_2})
    void viewsAndGrantsFollowReplacedTables(String format, PostgresServer postgres) {
        migrateTo(format);
        migrateTo("latest");
        postgres.execute("""
                SELECT repmgr.add_partition('samples', 'samples_all', '-infinity', 'infinity');
                INSERT INTO repmgr.samples VALUES ('orders', 1, 2, now(), NULL, '0/20', '0/20', 0, 0)
                """);

        assertThat(postgres.query("SELECT count(*) FROM public.lag")).isEqualTo("2");
        assertThat(postgres.query("SELECT reloptions FROM pg_class WHERE relname = 'lag'"))
                .contains("security_barrier");
        assertThat(postgres.query("""
                SELECT concat(has_table_privilege('Report User', 'repmgr.monitoring_history', 'SELECT'),
                              has_column_privilege('Report User', 'repmgr.events', 'event', 'SELECT'),
                              has_column_privilege('Report User', 'repmgr.events', 'details', 'SELECT'))
                """)).isEqualTo("ttf");
    }

    @Test
    void listsRepairForViewOfAnotherOwner(PostgresServer postgres) {
        migrateTo("latest");
        assertThat(postgres.query("SELECT string_agg(name, ',') FROM repmgr.outdated_views"))
                .isEqualTo("public.kinds");

        postgres.execute(postgres.query("SELECT repair FROM repmgr.outdated_views"));

        assertThat(postgres.query("SELECT count(*) FROM repmgr.outdated_views")).isEqualTo("0");
        assertThat(postgres.query("SELECT event FROM public.kinds")).isEqualTo("server_down");
    }

    @Test
    void replicationStatusKeepsItsViewsAndGrants(PostgresServer postgres) {
        postgres.execute("CREATE VIEW public.standbys AS SELECT * FROM repmgr.replication_status");

        migrateTo("latest");

        assertThat(postgres.query("SELECT pg_get_viewdef('public.standbys')")).endsWith("repmgr.replication_status;");
        assertThat(postgres.query("SELECT pg_get_viewdef('repmgr.replication_status')"))
                .contains("newest_samples");
        assertThat(postgres.query("SELECT has_table_privilege('Report User', 'repmgr.replication_status', 'SELECT')"))
                .isEqualTo("t");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15})
    void oldSamplesAreReadableBeforeTheirRollUp(int daysAround) throws SQLException {
        migrateTo("latest");
        Instant sampled = Instant.now().minus(Duration.ofDays(20));
        Duration margin = Duration.ofDays(daysAround);

        try (Connection connection = source.getConnection()) {
            assertThat(SampleTable.read(
                            connection,
                            new SampleTable.Range(
                                    new ClusterId("orders"),
                                    Optional.empty(),
                                    sampled.minus(margin),
                                    sampled.plus(margin),
                                    50_000)))
                    .hasSize(1);
        }
    }

    private void migrateTo(String version) {
        HistorySchema.migrations(source, version).migrate();
    }
}
