package io.pgbaton.notifier;

import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.service.jdbc.Migrations;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.postgresql.ds.PGSimpleDataSource;

/// Creates the notifier's tables in a test database.
public final class MigratedDatabase {

    private MigratedDatabase() {}

    public static DataSource on(PostgresServer postgres) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(postgres.jdbcUrl());
        migrate(source);
        return source;
    }

    static void migrate(DataSource source) {
        Migrations.apply(Flyway.configure()
                .dataSource(source)
                .locations("db/notifier")
                .schemas("notifier")
                .load());
    }
}
