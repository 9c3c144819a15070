package io.pgbaton.agent.inherited;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.postgres.files.AutoConf;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.postgres.process.PostgresPrograms;
import io.pgbaton.agent.postgres.process.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds leftover settings that must be overridden, in the configuration files of a stopped server or on a running
/// one.
public final class InheritedSettings {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int ASSUMED = 13;
    private static final List<String> MESSAGES = List.of("LOG:  ", "WARNING:  ", "HINT:  ", "DETAIL:  ");
    private static final String RUNNING = "SELECT name, setting FROM pg_catalog.pg_settings WHERE name = ANY (?)";

    private final AgentConfig config;
    private final DataDirectory directory;
    private final PostgresPrograms programs;
    private boolean placeKnown;

    public InheritedSettings(AgentConfig config, DataDirectory directory, PostgresPrograms programs) {
        this.config = config;
        this.directory = directory;
        this.programs = programs;
    }

    /// Returns an error if PostgreSQL's `data_directory` differs from the one in agent.conf. A match is cached.
    public Optional<String> anotherPlace() {
        if (placeKnown) {
            return Optional.empty();
        }
        String place = configured("data_directory");
        if (place.isEmpty() || isSame(Path.of(place), directory.path())) {
            placeKnown = true;
            return Optional.empty();
        }
        return Optional.of("data_directory is '" + place + "' in the PostgreSQL configuration but '"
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
    public List<OverruledSetting> beforeStart() throws IOException {
        AutoConf file = directory.autoConf();
        List<OverruledSetting> overruled =
                OverruleRules.of(heir(), name -> file.get(name).orElseGet(() -> configured(name)));
        Map<String, String> settings = lacking();
        overruled.forEach(one -> settings.put(one.name(), one.set()));
        if (!settings.isEmpty()) {
            file.set(settings);
        }
        return overruled;
    }

    /// Returns the mandatory settings that are missing from `postgresql.auto.conf`.
    public Map<String, String> lacking() {
        AutoConf file = directory.autoConf();
        Map<String, String> settings = new LinkedHashMap<>();
        OverruleRules.alwaysEmpty()
                .filter(name -> file.get(name).filter(String::isEmpty).isEmpty())
                .forEach(name -> settings.put(name, ""));
        return settings;
    }

    /// Returns the overrides that a running server needs. A value in `postgresql.auto.conf` takes precedence over
    /// the active value, because it applies at the next start.
    public List<OverruledSetting> whileRunning(Connection connection) throws SQLException {
        OverruleRules.Heir heir = heir();
        Map<String, String> now = new HashMap<>();
        try (PreparedStatement statement = connection.prepareStatement(RUNNING)) {
            statement.setArray(
                    1, connection.createArrayOf("text", new ArrayList<>(OverruleRules.names(heir)).toArray()));
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    now.put(row.getString(1), String.valueOf(row.getString(2)));
                }
            }
        }
        AutoConf file = directory.autoConf();
        return OverruleRules.of(heir, name -> file.get(name).orElseGet(() -> now.getOrDefault(name, "")));
    }

    private OverruleRules.Heir heir() {
        AgentConfig.Election election = config.node().election();
        boolean undelayed = election.automatic()
                && election.priority() > 0
                && config.server().replication().applyDelay().isEmpty();
        boolean archive = Files.exists(config.local().stateDirectory().resolve("catching-up"))
                || Files.exists(directory.path().resolve("backup_label"));
        return new OverruleRules.Heir(major(), undelayed, archive);
    }

    private int major() {
        try {
            return Integer.parseInt(
                    Files.readString(directory.path().resolve("PG_VERSION")).strip());
        } catch (IOException | NumberFormatException e) {
            return ASSUMED;
        }
    }

    /// Returns the value of a setting according to all configuration files (including `/etc/postgresql`) and the
    /// command line, or an empty string if it is not set.
    public String configured(String name) {
        List<String> command =
                new ArrayList<>(List.of("postgres", "-D", directory.path().toString()));
        command.addAll(ShellWords.serverOptions(config.server().ctlOptions()));
        command.addAll(List.of("-C", name));
        PostgresPrograms.Ended ended = programs.run(command, PATIENCE);
        String line = ended.output().isBlank() ? "" : ended.lastLine();
        // An empty value prints an empty line, so the last line may be a log message instead.
        boolean message = MESSAGES.stream().anyMatch(line::contains);
        return ended.well() && !message ? line : "";
    }
}
