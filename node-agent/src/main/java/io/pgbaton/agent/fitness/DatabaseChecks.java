package io.pgbaton.agent.fitness;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Defect.Impact;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that this host has the libraries, locales and collation versions that the databases were built with. Each
/// database needs a login, so a routine inspection visits them in turn.
final class DatabaseChecks {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);
    private static final Duration REJECTED_INTERVAL = Duration.ofHours(1);
    private static final int RECORDS_DATABASE_VERSION = 15;
    private static final String LIBRARIES =
            "SELECT DISTINCT probin FROM pg_catalog.pg_proc WHERE probin <> '' ORDER BY 1";
    private static final String COLLATIONS = """
        SELECT format('collation %s in database %s', collname, current_database())
          FROM pg_catalog.pg_collation
         WHERE CASE WHEN oid IN (SELECT unnest(indcollation::oid[]) FROM pg_catalog.pg_index) AND collversion <> ''
                    THEN collversion <> pg_catalog.pg_collation_actual_version(oid) END
         ORDER BY 1
        """;
    private static final String DEFAULT_COLLATIONS = """
        SELECT format('the default collation of database %s', datname) FROM pg_catalog.pg_database
         WHERE NOT datistemplate AND datcollversion <> pg_catalog.pg_database_collation_actual_version(oid)
         ORDER BY 1
        """;

    /// PostgreSQL loads the locale of a named collation at its first use, and reports its version without doing so.
    private static final String USED_LOCALES = """
        SELECT oid::pg_catalog.regcollation FROM pg_catalog.pg_collation
         WHERE collprovider = 'c' AND has_schema_privilege(collnamespace, 'USAGE')
           AND oid IN (SELECT refobjid FROM pg_catalog.pg_depend
                        WHERE refclassid = 'pg_catalog.pg_collation'::pg_catalog.regclass AND deptype = 'n')
         ORDER BY collname
        """;

    static final String COLLATION_FIX =
            "use the same glibc and ICU versions on all nodes, or run REINDEX and refresh the collation versions after a forced switchover";

    private final ServerContext server;
    private final KeptSession session;
    private final Map<String, Visit> visits = new TreeMap<>();

    private record Visit(long nanos, boolean rejected, List<String> libraries, List<Defect> defects) {}

    DatabaseChecks(ServerContext server, KeptSession session) {
        this.server = server;
        this.session = session;
    }

    List<Defect> run(InstalledFiles installed, boolean thorough) throws SQLException {
        long start = System.nanoTime();
        String own = server.config().node().conninfo().database();
        List<String> names = session.query(
                connection -> Jdbc.column(
                        connection,
                        "SELECT datname FROM pg_catalog.pg_database WHERE datallowconn AND NOT datistemplate AND has_database_privilege(oid, 'CONNECT')"));
        visits.keySet().retainAll(Set.copyOf(names));
        visits.put(own, session.query(DatabaseChecks::read));
        boolean turnTaken = false;
        for (String name : names.stream()
                .filter(name -> !name.equals(own))
                .sorted(Comparator.comparing(name ->
                        Optional.ofNullable(visits.get(name)).map(Visit::nanos).orElse(Long.MIN_VALUE)))
                .toList()) {
            Visit last = visits.get(name);
            boolean due = last == null
                    || (last.rejected()
                            ? start - last.nanos() > REJECTED_INTERVAL.toNanos()
                            : thorough
                                    || !turnTaken
                                    || defectsOf(name, last, installed)
                                            .findAny()
                                            .isPresent());
            if (due && System.nanoTime() - start < TIME_LIMIT.toNanos()) {
                visits.put(name, visit(name, last));
                turnTaken = true;
            }
        }
        List<Defect> defects = new ArrayList<>();
        if (server.directory().version().major() >= RECORDS_DATABASE_VERSION) {
            defects.addAll(session.query(connection -> mismatches(connection, DEFAULT_COLLATIONS)));
        }
        visits.forEach((name, visit) -> defectsOf(name, visit, installed).forEach(defects::add));
        return defects;
    }

    private static Stream<Defect> defectsOf(String name, Visit visit, InstalledFiles installed) {
        return Stream.concat(
                visit.defects().stream(),
                visit.libraries().stream()
                        .filter(library -> !installed.hasLibrary(library))
                        .map(library -> Defect.of(
                                "extension",
                                Impact.CLIENTS,
                                "lacks the library " + library + ", which functions in database " + name + " need",
                                "install the extension's package")));
    }

    private Visit visit(String name, @Nullable Visit last) {
        try (Connection connection = Sessions.of(server.config())
                .open(server.config().node().conninfo().with("dbname", name), TIME_LIMIT)) {
            return read(connection);
        } catch (SQLException e) {
            String state = SessionFailure.sqlState(e);
            List<Defect> defects = new ArrayList<>();
            if (mayLackLocale(e)) {
                defects.add(missingLocale("cannot open database " + name, e));
            } else if (!SessionFailure.isLockedOut(e)) {
                defects.add(FailedCheck.of("database " + name, ServerContext.oneLine(e)));
                // A failed visit does not show that an earlier defect was repaired.
                Stream.ofNullable(last)
                        .flatMap(visit -> visit.defects().stream())
                        .filter(defect -> !defect.isWarning())
                        .forEach(defects::add);
            }
            return new Visit(
                    System.nanoTime(),
                    state.startsWith("28") && (last == null || last.rejected()),
                    last == null ? List.of() : last.libraries(),
                    defects);
        }
    }

    private static Visit read(Connection connection) throws SQLException {
        List<Defect> defects = new ArrayList<>(mismatches(connection, COLLATIONS));
        for (String collation : Jdbc.column(connection, USED_LOCALES)) {
            try {
                Sql.execute(connection, "SELECT 'a'::text < 'b'::text COLLATE " + collation);
            } catch (SQLException e) {
                if (!mayLackLocale(e)) {
                    throw e;
                }
                defects.add(missingLocale(
                        "cannot use collation " + collation + " in database " + connection.getCatalog(), e));
            }
        }
        return new Visit(System.nanoTime(), false, Jdbc.column(connection, LIBRARIES), defects);
    }

    /// A database's missing locale has no specific SQLSTATE (`CheckMyDatabase` in postinit.c), so clients receive
    /// XX000. The message is no help, because it can be translated.
    static boolean mayLackLocale(SQLException e) {
        return SessionFailure.sqlState(e).matches("22023|XX000");
    }

    private static Defect missingLocale(String cause, SQLException e) {
        return Defect.of(
                "locale",
                Impact.CLIENTS,
                cause + " (" + ServerContext.oneLine(e) + ")",
                "install the locale that the server log names, and restart the server");
    }

    private static List<Defect> mismatches(Connection connection, String sql) throws SQLException {
        return Jdbc.column(connection, sql).stream()
                .map(collation -> Defect.of(
                        "collation",
                        Impact.CLIENTS,
                        "has another version of " + collation + " than its indexes were built with",
                        COLLATION_FIX))
                .toList();
    }
}
