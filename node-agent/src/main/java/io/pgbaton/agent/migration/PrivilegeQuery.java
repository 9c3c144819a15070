package io.pgbaton.agent.migration;

import io.pgbaton.agent.migration.assess.RequiredPrivilege;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the required privileges that a connection's role lacks.
final class PrivilegeQuery {

    private static final String ROLE = """
            SELECT current_user, rolsuper, rolreplication,
                   pg_catalog.pg_has_role('pg_monitor', 'USAGE'),
                   pg_catalog.has_function_privilege('pg_promote(boolean, integer)', 'EXECUTE'),
                   pg_catalog.has_function_privilege('pg_reload_conf()', 'EXECUTE'),
                   EXISTS (SELECT FROM pg_catalog.pg_roles
                            WHERE rolname = 'pg_checkpoint' AND pg_catalog.pg_has_role(oid, 'USAGE')),
                   pg_catalog.has_function_privilege('pg_ls_dir(text, boolean, boolean)', 'EXECUTE')
                       AND pg_catalog.has_function_privilege('pg_stat_file(text, boolean)', 'EXECUTE')
                       AND pg_catalog.has_function_privilege('pg_read_binary_file(text)', 'EXECUTE')
                       AND pg_catalog.has_function_privilege(
                               'pg_read_binary_file(text, bigint, bigint, boolean)', 'EXECUTE'),
                   %s,
                   pg_catalog.pg_has_role('pg_signal_backend', 'USAGE')
              FROM pg_catalog.pg_roles WHERE rolname = current_user
            """.formatted(Feature.GRANTABLE_ADMINISTRATION.sqlCondition());

    private PrivilegeQuery() {}

    record Privileges(String role, boolean superuser, Set<RequiredPrivilege> missing) {}

    /// `replicationUser` is the role that standbys connect as, if one is configured.
    static Privileges run(Connection connection, Optional<String> replicationUser) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(ROLE)) {
            row.next();
            String role = row.getString(1);
            Set<RequiredPrivilege> missing = EnumSet.noneOf(RequiredPrivilege.class);
            boolean streams = replicationUser.filter(user -> !user.equals(role)).isEmpty();
            addIfMissing(row.getBoolean(3) || !streams, RequiredPrivilege.REPLICATION, missing);
            addIfMissing(row.getBoolean(4), RequiredPrivilege.MONITOR, missing);
            addIfMissing(row.getBoolean(5), RequiredPrivilege.PROMOTE, missing);
            addIfMissing(row.getBoolean(6), RequiredPrivilege.RELOAD, missing);
            addIfMissing(row.getBoolean(7), RequiredPrivilege.CHECKPOINT, missing);
            addIfMissing(row.getBoolean(8), RequiredPrivilege.REWIND, missing);
            addIfMissing(row.getBoolean(9) && mayAlter(connection), RequiredPrivilege.ALTER_SYSTEM, missing);
            addIfMissing(row.getBoolean(10), RequiredPrivilege.SIGNAL, missing);
            boolean superuser = row.getBoolean(2);
            return new Privileges(role, superuser, superuser ? Set.of() : missing);
        }
    }

    private static void addIfMissing(boolean allowed, RequiredPrivilege privilege, Set<RequiredPrivilege> missing) {
        if (!allowed) {
            missing.add(privilege);
        }
    }

    private static boolean mayAlter(Connection connection) throws SQLException {
        String all = RequiredPrivilege.AlteredParameters.PARAMETERS.stream()
                .map(name -> "pg_catalog.has_parameter_privilege('" + name + "', 'ALTER SYSTEM')")
                .collect(Collectors.joining(" AND "));
        return Jdbc.row(connection, "SELECT " + all, row -> row.getBoolean(1));
    }
}
