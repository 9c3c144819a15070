package io.pgbaton.agent.postgres;

import io.pgbaton.sql.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/// Changes the settings of a running server. Edits `postgresql.auto.conf` directly if `ALTER SYSTEM` is disabled
/// (`allow_alter_system = off`) or not granted for a setting.
record AlterSystem(Connection connection, AutoConf file) {

    /// `feature_not_supported` and `insufficient_privilege`.
    private static final Set<String> REFUSED = Set.of("0A000", "42501");

    void set(Map<String, String> settings) throws SQLException, IOException {
        synchronized (AutoConf.LOCK) {
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                if (!execute("ALTER SYSTEM SET " + setting.getKey() + " = " + literal(setting.getValue()))) {
                    file.set(settings);
                    return;
                }
            }
        }
    }

    void reset(String setting) throws SQLException, IOException {
        synchronized (AutoConf.LOCK) {
            if (!execute("ALTER SYSTEM RESET " + setting)) {
                file.remove(setting);
            }
        }
    }

    /// Returns false if the agent's role may not reload the configuration.
    boolean reload() throws SQLException {
        return execute("SELECT pg_catalog.pg_reload_conf()");
    }

    private static String literal(String value) {
        return "'" + AutoConf.escaped(value) + "'";
    }

    private boolean execute(String sql) throws SQLException {
        try {
            Sql.execute(connection, sql);
            return true;
        } catch (SQLException e) {
            if (REFUSED.contains(String.valueOf(e.getSQLState()))) {
                return false;
            }
            throw e;
        }
    }
}
