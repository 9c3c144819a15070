package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The settings of every agent session. They are sent in the startup packet, where they take precedence over `ALTER
/// ROLE` and `ALTER DATABASE`, so those cannot terminate the session or change its results. `SINCE_17` and
/// `SINCE_14` include settings that older servers reject.
public enum SessionSettings {
    SINCE_17(List.of("transaction_timeout=0", "idle_session_timeout=0")),
    SINCE_14(List.of("idle_session_timeout=0")),
    SINCE_13(List.of());

    private static final String READ_WRITE = "default_transaction_read_only=off";

    /// `role=none` selects the login role. The agent's writes never wait for a standby.
    private static final List<String> ALWAYS = List.of(
            "statement_timeout=0",
            "lock_timeout=0",
            "idle_in_transaction_session_timeout=0",
            "tcp_keepalives_idle=0",
            "tcp_keepalives_interval=0",
            "tcp_keepalives_count=0",
            "tcp_user_timeout=0",
            "exit_on_error=off",
            "role=none",
            "row_security=on",
            "search_path=pg_catalog",
            READ_WRITE,
            "default_transaction_deferrable=off",
            "default_transaction_isolation=read\\ committed",
            "synchronous_commit=local",
            "default_tablespace=",
            "temp_tablespaces=",
            "local_preload_libraries=",
            "standard_conforming_strings=on",
            "transform_null_equals=off",
            "client_min_messages=warning",
            "datestyle=ISO",
            "intervalstyle=postgres",
            "bytea_output=hex",
            "jit=off");

    private static final String UNKNOWN_SETTING = "42704";
    private static final String OPTIONS = "options";

    /// Separated by spaces.
    private final String versionSpecific;

    SessionSettings(List<String> versionSpecific) {
        this.versionSpecific = String.join(" ", versionSpecific);
    }

    /// Returns `server` with these settings appended to its `options`.
    public Conninfo applyTo(Conninfo server) {
        return applyTo(server, _ -> true);
    }

    /// Like [#applyTo], but leaves `default_transaction_read_only` as clients see it.
    public Conninfo applyToReader(Conninfo server) {
        return applyTo(server, setting -> !setting.equals(READ_WRITE));
    }

    private Conninfo applyTo(Conninfo server, Predicate<String> wanted) {
        String existing = server.get(OPTIONS).map(options -> options + " ").orElse("");
        String added = Stream.concat(
                        ALWAYS.stream(), Stream.of(versionSpecific.split(" ")).filter(setting -> !setting.isEmpty()))
                .filter(wanted)
                .map(setting -> "-c " + setting)
                .collect(Collectors.joining(" "));
        return server.with(OPTIONS, existing + added);
    }

    /// Returns the settings that a major version supports.
    public static SessionSettings of(int major) {
        PostgresVersion version = new PostgresVersion(major);
        if (version.has(Feature.TRANSACTION_TIMEOUT)) {
            return SINCE_17;
        }
        return version.has(Feature.IDLE_SESSION_TIMEOUT) ? SINCE_14 : SINCE_13;
    }

    /// Returns the settings to retry with if the server rejected an unknown setting, or empty for any other error.
    public Optional<SessionSettings> older(SQLException error) {
        boolean unknown = UNKNOWN_SETTING.equals(error.getSQLState());
        return unknown ? older() : Optional.empty();
    }

    private Optional<SessionSettings> older() {
        return switch (this) {
            case SINCE_17 -> Optional.of(SINCE_14);
            case SINCE_14 -> Optional.of(SINCE_13);
            case SINCE_13 -> Optional.empty();
        };
    }
}
