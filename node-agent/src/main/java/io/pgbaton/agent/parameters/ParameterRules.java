package io.pgbaton.agent.parameters;

import io.pgbaton.agent.config.ManagedSettings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /// Whether a value that passed validation could still make a start fail.
    boolean affectsStart(String name) {
        Definition definition = catalog.get(name);
        return definition == null
                || definition.context().equals("postmaster")
                || name.matches("ssl.*|m(in|ax)_wal_size|log_(directory|filename|destination)|dynamic_library_path");
    }
}
