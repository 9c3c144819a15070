package io.pgbaton.agent.parameters;

import io.pgbaton.agent.config.ManagedSettings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Decides which parameters the control plane may set on this node.
///
/// Any text parameter could name a command, a library or a file, including those of future versions and of
/// extensions. All but a known few therefore need an entry in `allowed_parameters`.
record ParameterRules(Map<String, Definition> catalog, Set<String> allowed) {

    private static final Pattern RESERVED = Pattern.compile(
            "include(_dir|_if_exists)?|port|listen_addresses|unix_socket_directories|data_directory|(config|hba|ident|external_pid)_file"
                    + "|restore_command|recovery_min_apply_delay|synchronized_standby_slots|wal_receiver_timeout|wal_retrieve_retry_interval");

    private static final Pattern HARMLESS_TEXT = Pattern.compile(
            "application_name|cluster_name|datestyle|(log_)?timezone|lc_(monetary|numeric|time)|default_text_search_config"
                    + "|log_(line_prefix|destination|connections)|syslog_ident|(pg_stat_statements|auto_explain)\\..*");

    /// Parameters of other types that weaken security or durability, or that replication depends on.
    private static final Pattern SENSITIVE = Pattern.compile(
            "ssl.*|.*_permissions|log_file_mode|password_encryption|db_user_namespace|lo_compat_privileges|allow_.*"
                    + "|standard_conforming_strings|backslash_quote|fsync|full_page_writes|data_sync_retry|wal_log_hints"
                    + "|synchronous_commit|wal_sender_timeout|wal_receiver_status_interval|update_process_title");

    /// A parameter with safe and harmful values. `test` takes the current and the new value, in the base unit.
    private record Hazard(BiPredicate<String, String> test, String effect) {

        static Hazard of(String value, String effect) {
            return new Hazard((_, next) -> next.equals(value), effect);
        }

        /// A limit that is harmful to lower. The value `unlimited` disables it.
        static Hazard ofLimit(long unlimited, String effect) {
            return new Hazard(
                    (current, next) -> Long.parseLong(next) != unlimited
                            && (!current.matches("\\d+")
                                    || Long.parseLong(current) == unlimited
                                    || Long.parseLong(next) < Long.parseLong(current)),
                    effect);
        }
    }

    private static final Map<String, Hazard> HAZARDS = Map.ofEntries(
            Map.entry("session_replication_role", Hazard.of("replica", "turns off foreign keys and triggers")),
            Map.entry("default_transaction_read_only", Hazard.of("on", "rejects all writes")),
            Map.entry("autovacuum", Hazard.of("off", "stops routine vacuuming")),
            Map.entry("track_counts", Hazard.of("off", "stops routine vacuuming")),
            Map.entry("track_activities", Hazard.of("off", "hides open transactions from the switchover checks")),
            Map.entry("archive_mode", Hazard.of("off", "ends WAL archiving")),
            Map.entry("hot_standby_feedback", Hazard.of("off", "stops the failover of logical slots")),
            Map.entry("sync_replication_slots", Hazard.of("off", "stops the failover of logical slots")),
            Map.entry("max_logical_replication_workers", Hazard.of("0", "stops all subscriptions")),
            Map.entry(
                    "max_active_replication_origins", Hazard.ofLimit(-1, "can stop subscriptions or prevent a start")),
            Map.entry(
                    "max_prepared_transactions", Hazard.of("0", "prevents a start while prepared transactions exist")),
            Map.entry("summarize_wal", Hazard.of("off", "ends incremental backups")),
            Map.entry("krb_caseins_users", Hazard.of("on", "lets more Kerberos principals log in as a role")),
            Map.entry("gss_accept_delegation", Hazard.of("on", "lets the server use its clients' credentials")),
            Map.entry("scram_iterations", Hazard.ofLimit(-1, "weakens new passwords")),
            Map.entry("wal_summary_keep_time", Hazard.ofLimit(0, "can break incremental backups")),
            Map.entry("wal_receiver_create_temp_slot", Hazard.of("on", "takes replication slots that standbys need")),
            Map.entry("row_security", Hazard.of("off", "fails queries on tables with row security")),
            Map.entry("event_triggers", Hazard.of("off", "turns off event triggers")),
            Map.entry("array_nulls", Hazard.of("off", "stores NULL in arrays as text")),
            Map.entry("transform_null_equals", Hazard.of("on", "changes the results of queries")),
            Map.entry("exit_on_error", Hazard.of("on", "ends a session at any error")),
            Map.entry("gin_fuzzy_search_limit", Hazard.ofLimit(0, "omits rows from the results of queries")),
            Map.entry("wal_keep_size", Hazard.ofLimit(-1, "removes WAL that standbys and rewinds may need")),
            Map.entry("max_slot_wal_keep_size", Hazard.ofLimit(-1, "can invalidate replication slots permanently")),
            Map.entry(
                    "idle_replication_slot_timeout",
                    Hazard.ofLimit(0, "can invalidate replication slots permanently")));

    /// A row of `postgres --describe-config`, which omits developer options and extensions.
    record Definition(String context, String type) {}

    static Map<String, Definition> parseCatalog(List<String> rows) {
        return rows.stream()
                .map(row -> row.split("\t", -1))
                .filter(row -> row.length > 3)
                .collect(Collectors.toMap(
                        row -> row[0].toLowerCase(Locale.ROOT),
                        row -> new Definition(row[1], row[3]),
                        (first, _) -> first));
    }

    Optional<String> refusal(String name, String value) {
        if (RESERVED.matcher(name).matches() || ManagedSettings.contains(name)) {
            return Optional.of(name + " is specific to each node or controlled by the agent");
        }
        if (name.equals("wal_level") && value.equalsIgnoreCase("minimal")) {
            return Optional.of("wal_level = minimal would stop replication");
        }
        if (allowed.contains(name) || HARMLESS_TEXT.matcher(name).matches()) {
            return Optional.empty();
        }
        Definition definition = catalog.get(name);
        if (definition == null && !name.contains(".")) {
            return Optional.of("unrecognized configuration parameter \"" + name + "\"");
        }
        return definition == null
                        || definition.type().equals("STRING")
                        || SENSITIVE.matcher(name).matches()
                ? Optional.of(
                        name
                                + " can affect security, durability or replication; add it to allowed_parameters in this node's agent.conf")
                : Optional.empty();
    }

    boolean hasHarmfulValues(String name) {
        return HAZARDS.containsKey(name) && !allowed.contains(name);
    }

    /// Both values must be as `postgres -C` prints them.
    Optional<String> harm(String name, String current, String next) {
        return Optional.ofNullable(HAZARDS.get(name))
                .filter(hazard -> hasHarmfulValues(name)
                        && !current.equals(next)
                        && hazard.test().test(current, next))
                .map(hazard -> "this value of " + name + " " + hazard.effect()
                        + "; add it to allowed_parameters in this node's agent.conf");
    }

    /// Whether a value that passed validation could still make a start fail.
    boolean affectsStart(String name) {
        Definition definition = catalog.get(name);
        return definition == null
                || definition.context().equals("postmaster")
                || name.matches("ssl.*|m(in|ax)_wal_size|log_(directory|filename|destination)|dynamic_library_path");
    }
}
