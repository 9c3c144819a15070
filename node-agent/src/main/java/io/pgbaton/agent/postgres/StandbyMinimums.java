package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The settings that must be at least as high on a standby as on the server that wrote the WAL. Otherwise
/// PostgreSQL refuses to start or pauses replay. A failed start is retried once with the values from the control
/// file. `serverOptions` are the server's command-line options, such as the location of its configuration.
public record StandbyMinimums(PostgresPrograms programs, Path directory, List<String> serverOptions) {

    private static final Logger LOG = LoggerFactory.getLogger(StandbyMinimums.class);

    /// The guard recreates `standby.signal` every few seconds, which fails an attempt.
    private static final int RECORD_ATTEMPTS = 3;

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

    /// The label of each setting in the output of `pg_controldata`.
    private static final Map<String, String> CONTROL_FILE_LABELS = Map.of(
            "max_connections", "max_connections setting",
            "max_worker_processes", "max_worker_processes setting",
            "max_wal_senders", "max_wal_senders setting",
            "max_prepared_transactions", "max_prepared_xacts setting",
            "max_locks_per_transaction", "max_locks_per_xact setting");

    /// Returns those of the settings that the operator's `pg_ctl_options` do not set.
    public static List<String> namesNotIn(String ctlOptions) {
        String options = ctlOptions.replace('-', '_');
        return CONTROL_FILE_LABELS.keySet().stream()
                .filter(name -> !options.contains(name))
                .toList();
    }

    /// Returns command-line options that raise the settings, or an empty string if none is too low.
    String options() {
        return needed().entrySet().stream()
                .filter(entry -> configured(entry.getKey()) < entry.getValue())
                .map(entry -> "-c " + entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    /// Records lower values in the control file and the WAL of a cleanly stopped primary. Only a start outside
    /// recovery does that, so this starts the server in single-user mode, in which no client can connect.
    void recordLowered(DataDirectory data, String database, Duration timeout) {
        List<String> command = new ArrayList<>(List.of("postgres", "--single", "-D", directory.toString()));
        command.addAll(serverOptions);
        command.addAll(List.of("--", database));
        for (int attempt = 0;
                attempt < RECORD_ATTEMPTS && isCleanPrimary(data) && !options().isEmpty();
                attempt++) {
            try {
                PostgresPrograms.Result result = data.withoutStandbySignal(() -> programs.run(command, timeout));
                if (!result.succeeded()) {
                    LOG.warn("Failed to apply the lowered settings in single-user mode: {}", result.lastLine());
                }
            } catch (IOException e) {
                LOG.warn("Failed to apply the lowered settings: {}", e.toString());
            }
        }
    }

    private static boolean isCleanPrimary(DataDirectory data) {
        return data.control()
                .filter(file -> file.state() == ControlFile.DbState.SHUTDOWNED)
                .isPresent();
    }

    /// Describes the settings in `running` that are too low.
    Optional<String> describeTooLow(Map<String, Integer> running) {
        String text = needed().entrySet().stream()
                .filter(entry -> running.getOrDefault(entry.getKey(), Integer.MAX_VALUE) < entry.getValue())
                .map(entry -> entry.getKey() + " is " + running.get(entry.getKey()) + " on this standby but "
                        + entry.getValue() + " on its primary")
                .collect(Collectors.joining("; "));
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private Map<String, Integer> needed() {
        List<String> control = programs.run(List.of("pg_controldata", "-D", directory.toString()), COMMAND_TIMEOUT)
                .output()
                .lines()
                .toList();
        Map<String, Integer> needed = new TreeMap<>();
        CONTROL_FILE_LABELS.forEach((setting, text) -> control.stream()
                .filter(line -> line.startsWith(text + ":"))
                .findFirst()
                .ifPresent(line -> needed.put(
                        setting,
                        Integer.valueOf(line.substring(text.length() + 1).strip()))));
        return needed;
    }

    private int configured(String setting) {
        List<String> command = new ArrayList<>(List.of("postgres", "-C", setting, "-D", directory.toString()));
        command.addAll(serverOptions);
        PostgresPrograms.Result result = programs.run(command, COMMAND_TIMEOUT);
        try {
            return Integer.parseInt(result.lastLine());
        } catch (NumberFormatException e) {
            return Integer.MAX_VALUE; // Leave a setting unchanged if it cannot be read.
        }
    }
}
