package io.pgbaton.agent.pooler;

import io.pgbaton.agent.config.Conninfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// PgBouncer's databases by name, and the errors of the console commands that ran before they were listed.
record PgBouncerStatus(Map<String, Database> databases, List<String> errors) {

    /// The commands whose output [#parse] reads. The databases come first: once a database is paused, its
    /// number of transactions can only fall.
    static final List<String> QUERIES = List.of("SHOW DATABASES", "SHOW POOLS", "SHOW SERVERS");

    /// The ASCII unit separator.
    static final String SEPARATOR = "\037";

    /// The first columns of each query's result. The other columns vary between PgBouncer versions.
    private static final List<List<String>> HEADERS = List.of(
            List.of("name", "host", "port"),
            List.of("database", "user", "cl_active"),
            List.of("type", "user", "database"));

    /// One database.
    ///
    /// @param address its host and port, as `host:port`
    /// @param connections the number of established server connections
    /// @param transactions how many of them PgBouncer releases when their transaction ends. This excludes
    ///     session pooling, which releases a connection only when the client disconnects.
    /// @param obsolete how many of them were opened before the entry changed
    /// @param hasWaitingClients whether any client is waiting for a server connection
    record Database(
            String address,
            boolean paused,
            boolean disabled,
            long connections,
            long transactions,
            long obsolete,
            boolean hasWaitingClients) {

        boolean pointsTo(Conninfo server) {
            return address.equals(server.host() + ":" + server.port());
        }
    }

    Optional<Database> database(String name) {
        return Optional.ofNullable(databases.get(name));
    }

    /// Parses the unaligned output of `psql`. Empty if a result is missing.
    static Optional<PgBouncerStatus> parse(List<String> lines) {
        List<List<Row>> tables = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        List<String> columns = List.of();
        for (String line : lines) {
            List<String> fields = List.of(line.split(SEPARATOR, -1));
            if (tables.size() < HEADERS.size()
                    && fields.stream().limit(3).toList().equals(HEADERS.get(tables.size()))) {
                columns = fields;
                tables.add(new ArrayList<>());
            } else if (!tables.isEmpty() && fields.size() > 1) {
                tables.getLast().add(new Row(columns, fields));
            } else if (line.startsWith("ERROR:") && !line.endsWith(" is not paused")) {
                errors.add(line.substring("ERROR:".length()).strip());
            }
        }
        return tables.size() < HEADERS.size()
                ? Optional.empty()
                : Optional.of(new PgBouncerStatus(join(tables.get(0), tables.get(1), tables.get(2)), errors));
    }

    private static Map<String, Database> join(List<Row> databases, List<Row> pools, List<Row> servers) {
        Set<List<String>> sessionPools = pools.stream()
                .filter(pool -> pool.is("pool_mode", "session"))
                .map(Row::pool)
                .collect(Collectors.toSet());
        Map<String, Database> byName = new HashMap<>();
        for (Row database : databases) {
            List<Row> connections = servers.stream()
                    .filter(server -> server.is("database", database.get("name")) && !server.is("state", "new"))
                    .toList();
            long transactions = connections.stream()
                    .filter(server -> server.is("state", "active") && !sessionPools.contains(server.pool()))
                    // A replication connection (PgBouncer 1.23 and later) uses session pooling in any pool.
                    .filter(server -> !server.is("replication", "logical") && !server.is("replication", "physical"))
                    .count();
            long obsolete = connections.stream()
                    .filter(server -> server.is("close_needed", "1"))
                    .count();
            boolean waiting = pools.stream()
                    .anyMatch(pool -> pool.is("database", database.get("name")) && !pool.is("cl_waiting", "0"));
            byName.put(
                    database.get("name"),
                    new Database(
                            database.get("host") + ":" + database.get("port"),
                            database.is("paused", "1"),
                            database.is("disabled", "1"),
                            connections.size(),
                            transactions,
                            obsolete,
                            waiting));
        }
        return byName;
    }

    private record Row(List<String> columns, List<String> fields) {

        String get(String column) {
            int index = columns.indexOf(column);
            return index < 0 || index >= fields.size() ? "" : fields.get(index);
        }

        boolean is(String column, String value) {
            return get(column).equals(value);
        }

        List<String> pool() {
            return List.of(get("database"), get("user"));
        }
    }
}
