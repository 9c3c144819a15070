package io.pgbaton.agent.clone;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.SessionSettings;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.ExternalFilesQuery;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Queries the source server for files outside its data directory.
record SourceFiles(Sessions sessions) {

    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

    /// `pg_tablespace_size` examines every file of the tablespace.
    private static final Duration SIZE_TIMEOUT = Duration.ofMinutes(5);

    /// Returns the session settings that the queried servers support.
    SessionSettings settings() {
        return sessions.settings();
    }

    /// Tablespace locations and sizes by OID. `bytes` is empty if the agent's role may not read the sizes.
    record Tablespaces(Map<String, Path> locations, Map<String, Long> bytes) {

        /// The key for all tablespaces that are stored in the data directory.
        static final String IN_DATA_DIRECTORY = "";
    }

    Tablespaces tablespaces(Conninfo source) throws SQLException {
        try (Connection connection = sessions.open(source, QUERY_TIMEOUT);
                Statement statement = slowStatement(connection);
                ResultSet rows = statement.executeQuery("""
                        SELECT oid, pg_catalog.pg_tablespace_location(oid),
                               CASE WHEN pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE')
                                    THEN pg_catalog.pg_tablespace_size(oid) END
                          FROM pg_catalog.pg_tablespace ORDER BY oid
                        """)) {
            Map<String, Path> locations = new LinkedHashMap<>();
            Map<String, Long> bytes = new LinkedHashMap<>();
            while (rows.next()) {
                String location = rows.getString(2);
                String key = location.startsWith("/") ? rows.getString(1) : Tablespaces.IN_DATA_DIRECTORY;
                if (location.startsWith("/")) {
                    locations.put(key, Path.of(location));
                }
                long size = rows.getLong(3);
                if (!rows.wasNull()) {
                    bytes.merge(key, size, Long::sum);
                }
            }
            return new Tablespaces(locations, bytes);
        }
    }

    private static Statement slowStatement(Connection connection) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) SIZE_TIMEOUT.toMillis());
        return connection.createStatement();
    }

    /// The paths of the files by setting name, and their contents.
    record ExternalConfigFiles(Map<String, Path> locations, Map<Path, byte[]> contents) {}

    /// Reads `postgresql.conf`, `pg_hba.conf` and `pg_ident.conf` if they are outside the data directory, and the
    /// included files in effect below the same directory. Requires [ExternalFilesQuery#FUNCTION], a superuser or
    /// `pg_read_server_files`.
    ExternalConfigFiles configuration(Conninfo source) throws SQLException {
        try (Connection connection = sessions.open(source, QUERY_TIMEOUT);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(configurationQuery(statement))) {
            Map<String, Path> locations = new LinkedHashMap<>();
            Map<Path, byte[]> contents = new LinkedHashMap<>();
            while (rows.next()) {
                Path location = Path.of(rows.getString(2));
                if (rows.getString(1) != null) {
                    locations.put(rows.getString(1), location);
                }
                contents.put(location, rows.getBytes(3));
            }
            return new ExternalConfigFiles(locations, contents);
        }
    }

    private static String configurationQuery(Statement statement) throws SQLException {
        try (ResultSet function = statement.executeQuery("""
                SELECT FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_roles r ON r.oid = proowner AND rolsuper
                 WHERE pronamespace = pg_catalog.to_regnamespace('pgbaton_agent') AND proname = 'configuration_files'
                """)) {
            return function.next() ? "SELECT * FROM " + ExternalFilesQuery.FUNCTION : ExternalFilesQuery.SQL;
        }
    }
}
