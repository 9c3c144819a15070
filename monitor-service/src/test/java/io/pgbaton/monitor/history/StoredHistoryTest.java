package io.pgbaton.monitor.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StoredSchema;
import io.pgbaton.monitor.fixture.HistorySchema;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.monitor.history.table.AuditTable;
import io.pgbaton.monitor.history.table.EventTable;
import io.pgbaton.service.jdbc.Migrations;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Opens a history database that a released monitor wrote. The dump has Flyway's checksums, so an edit of a released
/// migration also fails this test.
@RealPostgres
@Tag("features")
class StoredHistoryTest {

    @Test
    void format4OpensWhole(PostgresServer postgres) throws IOException, SQLException {
        StoredSchema stored =
                StoredSchema.restore(postgres, "repmgr", Path.of("src/test/resources/stored/history-4.sql"));
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(postgres.jdbcUrl());

        Migrations.apply(Flyway.configure()
                .configuration(HistorySchema.migrations(source, "latest").getConfiguration())
                .table("pgbaton_schema_history")
                .load());

        assertThat(stored.storedRows()).hasSizeGreaterThan(100);
        assertThat(stored.lostRows()).isEmpty();
        try (Connection connection = source.getConnection()) {
            EventFilter all = new EventFilter(Optional.empty(), Optional.empty(), Optional.empty(), 100);
            assertThat(EventTable.read(connection, all)).hasSize(31);
            List<AuditEntry> audit = AuditTable.after(connection, 0, 100);
            assertThat(audit).hasSize(24);
            AuditEntry previous = AuditEntry.NONE;
            for (AuditEntry entry : audit) {
                assertThat(entry.follows(previous)).as(entry.toString()).isTrue();
                previous = entry;
            }
        }
    }
}
