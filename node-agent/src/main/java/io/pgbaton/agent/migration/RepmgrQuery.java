package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.migration.assess.AdoptionFacts;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Queries repmgr's metadata.
public final class RepmgrQuery {

    private static final String NODES = """
            SELECT node_id, node_name, type, active, upstream_node_id, location, priority, conninfo
              FROM repmgr.nodes ORDER BY node_id
            """;

    /// repmgr's functions return NULL if its shared library is not loaded.
    private static final String STATUS = """
            SELECT pg_catalog.pg_is_in_recovery(), pg_catalog.pg_postmaster_start_time()::text,
                   coalesce(repmgr.repmgrd_is_running(), false),
                   repmgr.get_repmgrd_pid(),
                   coalesce(repmgr.repmgrd_is_paused(), false)
            """;

    private RepmgrQuery() {}

    record Row(NodeId id, String name, Survey.Kind type, Registration registration, Conninfo conninfo) {

        AdoptionFacts.Node node(Survey.@Nullable Found status, @Nullable String problem) {
            Survey.Registered registered = new Survey.Registered(
                    id, name, type, registration.active(), registration.upstream(), conninfo.host(), status);
            return new AdoptionFacts.Node(
                    registered,
                    registration.location(),
                    registration.priority(),
                    conninfo.without("password").format(),
                    problem);
        }
    }

    record Registration(boolean active, @Nullable NodeId upstream, String location, int priority) {}

    public static boolean isInstalled(Connection connection) throws SQLException {
        return Jdbc.row(
                connection, "SELECT pg_catalog.to_regclass('repmgr.nodes') IS NOT NULL", row -> row.getBoolean(1));
    }

    static List<Row> nodes(Connection connection) throws SQLException {
        return Jdbc.rows(connection, NODES, row -> {
            int upstream = row.getInt(5);
            Registration registration = new Registration(
                    row.getBoolean(4), upstream == 0 ? null : new NodeId(upstream), row.getString(6), row.getInt(7));
            return new Row(
                    new NodeId(row.getInt(1)), row.getString(2), kind(row.getString(3)), registration, parsed(row));
        });
    }

    static Survey.Found status(Connection connection) throws SQLException {
        return Jdbc.row(connection, STATUS, row -> {
            Integer pid = row.getBoolean(3) ? Integer.valueOf(row.getInt(4)) : null;
            return new Survey.Found(
                    row.getBoolean(1) ? Survey.Kind.STANDBY : Survey.Kind.PRIMARY,
                    row.getString(2),
                    new Survey.Daemon(pid, row.getBoolean(5)));
        });
    }

    /// Returns the state of the server's repmgrd.
    public static Survey.Daemon daemon(Connection connection) throws SQLException {
        return status(connection).repmgrd();
    }

    private static Survey.Kind kind(String type) {
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "primary" -> Survey.Kind.PRIMARY;
            case "witness" -> Survey.Kind.WITNESS;
            default -> Survey.Kind.STANDBY;
        };
    }

    /// Replaces an invalid conninfo with an unresolvable host, so that the connection attempt reports it.
    private static Conninfo parsed(ResultSet row) throws SQLException {
        try {
            return Conninfo.parse(row.getString(8));
        } catch (IllegalArgumentException e) {
            return new Conninfo(Map.of("host", "unreadable.invalid"));
        }
    }
}
