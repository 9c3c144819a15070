package io.pgbaton.agent.postgres;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The settings that must be at least as high on a standby as on the server that wrote the WAL. Otherwise
/// PostgreSQL refuses to start or pauses replay. A failed start is retried once with the values from the control
/// file. `serverOptions` are the server's command-line options, such as the location of its configuration.
record StandbyMinimums(PostgresPrograms programs, Path directory, List<String> serverOptions) {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

    /// The label of each setting in the output of `pg_controldata`.
    private static final Map<String, String> CONTROL_FILE_LABELS = Map.of(
            "max_connections", "max_connections setting",
            "max_worker_processes", "max_worker_processes setting",
            "max_wal_senders", "max_wal_senders setting",
            "max_prepared_transactions", "max_prepared_xacts setting",
            "max_locks_per_transaction", "max_locks_per_xact setting");

    /// Returns command-line options that raise the settings, or an empty string if none is too low.
    String options() {
        return needed().entrySet().stream()
                .filter(entry -> configured(entry.getKey()) < entry.getValue())
                .map(entry -> "-c " + entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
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
