package io.pgbaton.fleet.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A schema that a release stored, restored from its dump. It reports what a migration has lost.
public final class StoredSchema {

    /// Generates one query per table and view. Each names the stored columns, so it ignores added columns and fails
    /// if one is gone. A view's query returns no rows, because they can depend on the current time.
    private static final String QUERIES = """
            SELECT string_agg(query, E'\\n') FROM (
                SELECT format('SELECT string_agg(%L || to_jsonb(t)::text, chr(10)) FROM (SELECT %s FROM %s WHERE %L) t',
                              relname || ' ', string_agg(quote_ident(attname), ', '), c.oid::regclass, relkind <> 'v') AS query
                FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
                WHERE relnamespace = 'SCHEMA_NAME'::regnamespace AND relkind IN ('r', 'p', 'v') AND NOT relispartition
                GROUP BY c.oid, relname, relkind) queries
            """;

    private final PostgresServer server;
    private final List<String> queries;
    private final List<String> storedRows;

    private StoredSchema(PostgresServer server, String schema) {
        this.server = server;
        this.queries =
                server.query(QUERIES.replace("SCHEMA_NAME", schema)).lines().toList();
        this.storedRows = currentRows();
    }

    /// Runs `dump`, which creates `schema`, in the server's default database.
    public static StoredSchema restore(PostgresServer server, String schema, Path dump) throws IOException {
        server.execute(Files.readString(dump));
        return new StoredSchema(server, schema);
    }

    /// Returns each row of the dump as its table's name and a JSON object.
    public List<String> storedRows() {
        return storedRows;
    }

    /// Returns the stored rows that are gone or changed. Throws if a stored table, view or column is gone.
    public List<String> lostRows() {
        Set<String> current = new HashSet<>(currentRows());
        return storedRows.stream().filter(row -> !current.contains(row)).toList();
    }

    private List<String> currentRows() {
        return queries.stream().flatMap(query -> server.query(query).lines()).toList();
    }
}
