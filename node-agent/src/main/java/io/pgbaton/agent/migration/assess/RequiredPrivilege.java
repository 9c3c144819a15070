package io.pgbaton.agent.migration.assess;

import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import java.util.List;
import java.util.Locale;

/// The privileges that the agent's role needs if it is not a superuser.
public enum RequiredPrivilege {
    /// Not required of this role if repmgr streams as a different one.
    REPLICATION(Finding.Level.MUST, "standbys stream as this role", "ALTER ROLE %s REPLICATION;"),
    MONITOR(
            Finding.Level.MUST,
            "the agent reads settings, WAL receiver status and the WAL directory",
            "GRANT pg_monitor TO %s;"),
    PROMOTE(
            Finding.Level.MUST,
            "the agent promotes its server",
            "GRANT EXECUTE ON FUNCTION pg_promote(boolean, integer) TO %s;"),
    RELOAD(
            Finding.Level.MUST,
            "the agent reloads the server's configuration",
            "GRANT EXECUTE ON FUNCTION pg_reload_conf() TO %s;"),
    ALTER_SYSTEM(
            Finding.Level.SHOULD,
            "the agent changes settings with ALTER SYSTEM; without it, the agent edits postgresql.auto.conf",
            "GRANT ALTER SYSTEM ON PARAMETER " + String.join(", ", AlteredParameters.PARAMETERS) + " TO %s;"),
    CHECKPOINT(
            Finding.Level.SHOULD, "a checkpoint before a switchover shortens the outage", "GRANT pg_checkpoint TO %s;"),
    SIGNAL(
            Finding.Level.SHOULD,
            "a promotion terminates sessions that block WAL replay",
            "GRANT pg_signal_backend TO %s;"),
    REWIND(
            Finding.Level.SHOULD,
            "pg_rewind needs these functions on the new primary; without them, an old primary must be cloned again",
            "GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), "
                    + "pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) TO %s;");

    /// The parameters that the agent sets with `ALTER SYSTEM`.
    public static final class AlteredParameters {
        public static final List<String> PARAMETERS = List.of(
                "hot_standby",
                "primary_conninfo",
                "primary_slot_name",
                "recovery_min_apply_delay",
                "recovery_target",
                "recovery_target_lsn",
                "recovery_target_name",
                "recovery_target_time",
                "recovery_target_timeline",
                "recovery_target_xid",
                "restart_after_crash",
                "synchronous_standby_names",
                "wal_receiver_timeout",
                "wal_retrieve_retry_interval");

        private AlteredParameters() {}
    }

    private final Finding.Level level;
    private final String reason;
    private final String grant;

    RequiredPrivilege(Finding.Level level, String reason, String grant) {
        this.level = level;
        this.reason = reason;
        this.grant = grant;
    }

    /// Returns the SQL that grants this privilege to `role`.
    public String grantTo(String role) {
        return grant.formatted(role);
    }

    Finding missingFor(String role, PostgresVersion version) {
        String what = "right " + label();
        if (version.has(Feature.GRANTABLE_ADMINISTRATION) || (this != ALTER_SYSTEM && this != CHECKPOINT)) {
            return new Finding(level, what, "lacking", reason, grantTo(role), false);
        }
        String change = "ALTER ROLE " + role + " SUPERUSER;";
        return this == ALTER_SYSTEM
                ? new Finding(
                        Finding.Level.MUST,
                        what,
                        "lacking",
                        "on PostgreSQL " + version.major() + ", the agent's role must be a superuser",
                        change,
                        false)
                : new Finding(level, what, "lacking", reason, change, false);
    }

    private String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
