package io.pgbaton.cli.member;

import io.pgbaton.contracts.id.PostgresVersion.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates the idempotent SQL that creates the agent's roles with minimal privileges. Function privileges are
/// granted in the current database, which is the one in `conninfo`.
public record RoleScript(AgentRoles roles) {

    /// Returns the grants. `docs/installation/agents.md` has the same list and explains each one.
    static List<String> grants(String role) {
        return List.of(
                "GRANT pg_monitor, pg_checkpoint, pg_signal_backend TO " + role + ";",
                "GRANT EXECUTE ON FUNCTION pg_promote(boolean, integer), pg_reload_conf() TO " + role + ";",
                "GRANT ALTER SYSTEM ON PARAMETER hot_standby, primary_conninfo, primary_slot_name,"
                        + " recovery_min_apply_delay, recovery_target, recovery_target_lsn, recovery_target_name,"
                        + " recovery_target_time, recovery_target_timeline, recovery_target_xid, restart_after_crash,"
                        + " synchronous_standby_names, wal_receiver_timeout,"
                        + " wal_retrieve_retry_interval TO " + role + ";",
                "GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean),"
                        + " pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) TO " + role
                        + ";",
                grantIf(Feature.RESERVED_CONNECTIONS, "pg_use_reserved_connections", role),
                grantIf(Feature.DECODING_ON_STANDBY, "EXECUTE ON FUNCTION pg_log_standby_snapshot()", role),
                grantIf(Feature.SLOT_SYNCHRONIZATION, "ALTER SYSTEM ON PARAMETER synchronized_standby_slots", role));
    }

    /// The server evaluates the condition, because the script can be printed without a connection.
    private static String grantIf(Feature feature, String privilege, String role) {
        return "SELECT " + literal("GRANT " + privilege + " TO " + role) + " WHERE " + feature.sqlCondition()
                + " \\gexec";
    }

    public String sql() {
        List<String> lines = new ArrayList<>();
        lines.add("-- Run with psql as a superuser, in the database that conninfo specifies.");
        lines.addAll(preconditions());
        lines.addAll(createRole(roles.login()));
        lines.addAll(grants(identifier(roles.login())));
        // With this privilege, one node could run commands on the others.
        lines.add("REVOKE ALTER SYSTEM ON PARAMETER restore_command FROM " + identifier(roles.login()) + ";");
        if (!roles.replication().equals(roles.login())) {
            lines.addAll(createRole(roles.replication()));
        }
        lines.add(passwordFunction());
        return String.join("\n", lines) + "\n";
    }

    /// Lets a replication role change its own password, as PostgreSQL 16 and later do.
    private String passwordFunction() {
        String grantees = Stream.of(roles.login(), roles.replication())
                .distinct()
                .map(RoleScript::identifier)
                .collect(Collectors.joining(", "));
        return """
        SELECT pg_catalog.current_setting('server_version_num')::int < 160000 AS needs_function \\gset
        \\if :needs_function
        CREATE SCHEMA IF NOT EXISTS pgbaton_agent;
        ALTER SCHEMA pgbaton_agent OWNER TO CURRENT_USER;
        DROP FUNCTION IF EXISTS pgbaton_agent.set_password(text);
        CREATE FUNCTION pgbaton_agent.set_password(verifier text) RETURNS void
            LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
            AS $body$ BEGIN EXECUTE format('ALTER ROLE %I PASSWORD %L', session_user, verifier); END $body$;
        REVOKE ALL ON FUNCTION pgbaton_agent.set_password(text) FROM PUBLIC;
        """ + "GRANT USAGE ON SCHEMA pgbaton_agent TO " + grantees
                + ";\nGRANT EXECUTE ON FUNCTION pgbaton_agent.set_password(text) TO " + grantees + ";\n\\endif";
    }

    /// Rejects a standby, and versions before PostgreSQL 15, where ALTER SYSTEM and CHECKPOINT cannot be granted.
    private static List<String> preconditions() {
        return List.of(
                "DO $check$ BEGIN",
                "    IF pg_catalog.pg_is_in_recovery() THEN",
                "        RAISE 'this server is a standby: create the roles on the primary, which replicates them to the standbys';",
                "    END IF;",
                "    IF NOT (" + Feature.GRANTABLE_ADMINISTRATION.sqlCondition() + ") THEN",
                "        RAISE 'PostgreSQL % requires the agent to be a superuser: use createuser --superuser --replication',",
                "            pg_catalog.current_setting('server_version');",
                "    END IF;",
                "END $check$;");
    }

    private static List<String> createRole(String role) {
        return List.of(
                "SELECT " + literal("CREATE ROLE " + identifier(role) + " LOGIN REPLICATION")
                        + " WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_roles WHERE rolname = " + literal(role)
                        + ") \\gexec",
                "ALTER ROLE " + identifier(role) + " LOGIN REPLICATION;");
    }

    static String identifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    private static String literal(String text) {
        String doubled = text.replace("'", "''");
        return text.contains("\\") ? " E'" + doubled.replace("\\", "\\\\") + "'" : "'" + doubled + "'";
    }
}
