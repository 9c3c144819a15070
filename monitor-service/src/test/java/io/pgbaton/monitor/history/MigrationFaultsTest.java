package io.pgbaton.monitor.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.monitor.fixture.HistorySchema;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.sql.Sql;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests migrations that are interrupted or run concurrently, starting from the first schema with one event.
@RealPostgres
@Tag("monitor")
class MigrationFaultsTest {

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    @BeforeEach
    void createFirstSchema(PostgresServer server) {
        HistorySchema.drop(server);
        source.setUrl(server.jdbcUrl());
        HistorySchema.migrations(source, "1").migrate();
        server.execute("INSERT INTO repmgr.events (cluster, node_id, event, details, event_id, severity, term)"
                + " VALUES ('orders', 1, 'standby_follow', 'kept', 'first', 'INFO', 1)");
    }

    @Test
    void resumesAfterLosingItsSessionWhileRecordingEachMigration(PostgresServer server) throws SQLException {
        // A sequence is not rolled back, so only the first commit of each row fails.
        server.execute("""
                CREATE SEQUENCE repmgr.commits;
                CREATE FUNCTION repmgr.end_session() RETURNS trigger LANGUAGE plpgsql AS $$
                BEGIN
                    IF nextval('repmgr.commits') % 2 = 1 THEN
                        PERFORM pg_terminate_backend(pg_backend_pid());
                        PERFORM pg_sleep(60);
                    END IF;
                    RETURN NULL;
                END $$;
                CREATE CONSTRAINT TRIGGER end_session AFTER INSERT ON repmgr.flyway_schema_history
                INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION repmgr.end_session()""");
        HistoryDatabase database = HistorySchema.open(server);
        Flyway flyway = HistorySchema.migrations(source, "latest");
        MigrationInfo[] pending = flyway.info().pending();
        assertThat(pending).isNotEmpty();

        for (MigrationInfo migration : pending) {
            assertThatThrownBy(() -> eventDetails(database)).hasStackTraceContaining("terminating connection");
            assertThat(flyway.info().pending()[0].getVersion()).isEqualTo(migration.getVersion());
        }

        assertThat(eventDetails(database)).containsExactly("kept");
        assertThat(flyway.info().pending()).isEmpty();
    }

    @Test
    void concurrentMonitorsAllSucceed(PostgresServer server) throws Exception {
        Callable<List<String>> monitor = () -> eventDetails(HistorySchema.open(server));

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<List<String>> result : threads.invokeAll(Collections.nCopies(3, monitor))) {
                assertThat(result.get()).containsExactly("kept");
            }
        }

        assertThat(HistorySchema.migrations(source, "latest").info().pending()).isEmpty();
    }

    private static List<String> eventDetails(HistoryDatabase database) throws SQLException {
        return database.transact(
                connection -> Sql.of("SELECT details FROM repmgr.events").list(connection, row -> row.getString(1)));
    }
}
