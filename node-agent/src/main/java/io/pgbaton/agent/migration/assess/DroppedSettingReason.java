package io.pgbaton.agent.migration.assess;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// Explains why a repmgr.conf setting is not carried over. The first pattern that matches the name applies.
final class DroppedSettingReason {

    private static final Map<Pattern, String> REASONS = new LinkedHashMap<>();

    static {
        because(".*[A-Z].*", "repmgr ignores it, because its setting names are case-sensitive");
        because(
                "promote_command|follow_command|service_promote_command",
                "the agent promotes and follows automatically");
        because("service_.*_command", "the agent starts and stops its server with pg_ctl");
        because("event_notification.*", "the notifier service sends webhooks and email for all clusters");
        because(
                "reconnect_.*|degraded_.*|connection_check_.*",
                "the lease setting determines how quickly a failure is detected");
        because("monitor_interval_secs", "heartbeat_interval determines how often a node reports");
        because("monitoring_history|async_query_timeout", "the monitor service records history automatically");
        because(
                "(primary_visibility|always_promote|election_|sibling_|standby_disconnect).*",
                "elections are based on leases");
        because("primary_notification_timeout", "elections are based on leases");
        because(
                "child_nodes_.*",
                "the monitor service detects detached standbys, and the notifier service sends alerts");
        because("ssh_options|rsync_options|repmgr_bindir", "pgbaton does not use SSH");
        because("repmgrd_.*|log_status_interval|witness_sync_interval", "pgbaton does not use repmgrd");
        because("log_file|log_facility", "the agent logs to the journal or to its own log_file");
        because(
                "barman_.*",
                "repmgr reached Barman over SSH; if barman runs on this host, set barman_server and barman_config");
        because(
                "pg_backupapi_.*",
                "the agent restores with the barman command; if it runs on this host, set barman_server");
        because("restore_command|archive_cleanup_command|recovery_min_apply_delay", "stays in postgresql.auto.conf");
        because("tablespace_mapping", "set tablespace_mapping in agent.conf as a comma-separated list");
        because("config_directory", "the server's startup options are carried over in pg_ctl_options");
        because("use_primary_conninfo_password", "passwords are stored only in password files");
        because(".*", "has no equivalent in pgbaton");
    }

    private DroppedSettingReason() {}

    private static void because(String names, String reason) {
        REASONS.put(Pattern.compile(names), reason);
    }

    static String of(String name) {
        return REASONS.entrySet().stream()
                .filter(entry -> entry.getKey().matcher(name).matches())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow();
    }
}
