package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.AgentConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Finds leftover settings that must be overridden, in the configuration files of a stopped server or on a running
/// one.
public record InheritedSettings(AgentConfig config, DataDirectory directory, PostgresPrograms programs) {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
    private static final int DEFAULT_MAJOR_VERSION = 13;
    private static final String RESTORE = SettingOverrideRules.RESTORE;
    private static final List<String> LOG_PREFIXES = List.of("LOG:  ", "WARNING:  ", "HINT:  ", "DETAIL:  ");
    private static final String SETTINGS_QUERY =
            "SELECT name, setting FROM pg_catalog.pg_settings WHERE name = ANY (pg_catalog.string_to_array(?, ','))";

    /// Returns an error if PostgreSQL's `data_directory` differs from the one in agent.conf.
    public Optional<String> dataDirectoryMismatch() {
        String configuredDirectory = configured("data_directory");
        if (configuredDirectory.isEmpty() || isSame(Path.of(configuredDirectory), directory.path())) {
            return Optional.empty();
        }
        return Optional.of("data_directory is '" + configuredDirectory + "' in the PostgreSQL configuration but '"
                + directory.path() + "' in agent.conf; correct one of them");
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return one.equals(other);
        }
    }

    /// Overrides leftover settings in the files of a stopped server and returns the overrides.
    public List<SettingOverride> beforeStart() throws IOException {
        if (new TargetedRecovery(directory).prepare(this::configured)) {
            return List.of();
        }
        AutoConf file = directory.autoConf();
        if (editedRestoreCommand().isPresent()) {
            file.remove(RESTORE);
        }
        List<SettingOverride> overrides = overrides(context(), this::configured);
        Map<String, String> settings = missingSettings();
        overrides.forEach(one -> settings.put(one.name(), one.set()));
        if (!settings.isEmpty()) {
            file.set(settings);
        }
        return overrides;
    }

    /// Returns the mandatory settings that are missing from `postgresql.auto.conf`.
    public Map<String, String> missingSettings() {
        AutoConf file = directory.autoConf();
        Map<String, String> settings = new LinkedHashMap<>();
        SettingOverrideRules.alwaysEmpty()
                .filter(name -> file.get(name).filter(String::isEmpty).isEmpty())
                .forEach(name -> settings.put(name, ""));
        return settings;
    }

    /// Returns the overrides that a running server needs. A value in `postgresql.auto.conf` takes precedence over
    /// the active value, because it applies at the next start.
    public List<SettingOverride> whileRunning(Connection connection) throws SQLException {
        SettingOverrideRules.Context context = context();
        Map<String, String> current =
                Jdbc.pairs(connection, SETTINGS_QUERY, String.join(",", SettingOverrideRules.names(context)));
        return overrides(context, name -> current.getOrDefault(name, ""));
    }

    /// `otherFiles` returns the value of a setting that is not in `postgresql.auto.conf`.
    private List<SettingOverride> overrides(SettingOverrideRules.Context context, UnaryOperator<String> otherFiles) {
        AutoConf file = directory.autoConf();
        return SettingOverrideRules.of(context, name -> file.get(name).orElseGet(() -> otherFiles.apply(name))).stream()
                .map(found -> found.name().equals(RESTORE) && file.get(RESTORE).isEmpty()
                        ? SettingOverrideRules.copyOf(found.found()).orElse(found)
                        : found)
                .toList();
    }

    /// Returns the value that the copy needs after `postgresql.conf` was edited: an empty string if the command was
    /// removed. Empty if there is no copy, if it is current, or if the configuration is invalid.
    public Optional<String> editedRestoreCommand() {
        // PostgreSQL reads postgresql.auto.conf from data_directory, and the state directory has none.
        List<String> withoutAutoConf =
                List.of("-c", "data_directory=" + config.local().stateDirectory());
        return directory
                .autoConf()
                .get(RESTORE)
                .filter(SettingOverrideRules::isCopy)
                .flatMap(copy -> read(RESTORE, withoutAutoConf)
                        .map(command -> SettingOverrideRules.copyOf(command)
                                .map(SettingOverride::set)
                                .orElse(""))
                        .filter(current -> !current.equals(copy)));
    }

    private SettingOverrideRules.Context context() {
        AgentConfig.Election election = config.node().election();
        boolean undelayed = election.automatic()
                && election.priority() > 0
                && config.server().replication().applyDelay().isEmpty();
        boolean archive = Files.exists(config.local().stateDirectory().resolve("catching-up"))
                || Files.exists(directory.path().resolve("backup_label"));
        return new SettingOverrideRules.Context(
                directory.majorVersion().orElse(DEFAULT_MAJOR_VERSION), undelayed, archive);
    }

    /// Returns the value of a setting according to all configuration files (including `/etc/postgresql`) and the
    /// command line, or an empty string if it is not set.
    public String configured(String name) {
        return read(name, List.of()).orElse("");
    }

    /// Returns empty if the configuration is invalid.
    private Optional<String> read(String name, List<String> options) {
        List<String> command =
                new ArrayList<>(List.of("postgres", "-D", directory.path().toString()));
        command.addAll(ShellWords.serverOptions(config.server().ctlOptions()));
        command.addAll(options);
        command.addAll(List.of("-C", name));
        PostgresPrograms.Result result = programs.run(command, COMMAND_TIMEOUT);
        String line = result.output().isBlank() ? "" : result.lastLine();
        // An empty value prints an empty line, so the last line may be a log message instead.
        boolean message = LOG_PREFIXES.stream().anyMatch(line::contains);
        return result.succeeded() ? Optional.of(message ? "" : line) : Optional.empty();
    }
}
