package io.pgbaton.fleet.run;

import io.pgbaton.fleet.plan.FleetDirectory;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Selects which components of a fleet run, and where.
///
/// @param commandPrefixes returns the command prefix for a component (`kafka-1`, `failover`, `guard orders/n1`)
/// @param readers the services to start among those that only read from Kafka
/// @param agentSettings lines to add to every agent's configuration
/// @param prepareDirectory runs on the fleet's directory before it is populated
/// @param failoverLines lines to add to every failover service's configuration
/// @param postgresLines lines to add to every `postgresql.conf`
public record LaunchOptions(
        Function<String, List<String>> commandPrefixes,
        Readers readers,
        String agentSettings,
        Consumer<FleetDirectory> prepareDirectory,
        List<String> failoverLines,
        List<String> postgresLines) {

    public LaunchOptions(
            Function<String, List<String>> commandPrefixes,
            Readers readers,
            String agentSettings,
            Consumer<FleetDirectory> prepareDirectory) {
        this(commandPrefixes, readers, agentSettings, prepareDirectory, List.of(), List.of());
    }

    /// The services that only read from Kafka.
    public enum Readers {
        NONE,
        /// The monitor and the history database.
        MONITOR,
        /// Also the notifier and the sinks.
        ALL
    }

    /// Starts all components on the machine's own network.
    public static final LaunchOptions DEFAULT = new LaunchOptions(_ -> List.of(), Readers.ALL, "", _ -> {});

    private static final Pattern LEASE = Pattern.compile("(?m)^\\s*lease\\s*=\\s*'?([^'\\s]+)");

    /// Returns a copy with different agent settings.
    public LaunchOptions withAgentSettings(List<String> lines) {
        return new LaunchOptions(commandPrefixes, readers, text(lines), prepareDirectory, failoverLines, postgresLines);
    }

    /// Returns a copy with different failover service settings.
    public LaunchOptions withFailoverSettings(List<String> lines) {
        return new LaunchOptions(commandPrefixes, readers, agentSettings, prepareDirectory, lines, postgresLines);
    }

    /// Returns the failover service settings. The lease must be the same on both sides to be safe.
    String failoverSettings() {
        Matcher lease = LEASE.matcher(agentSettings);
        return (lease.find() ? "pgbaton.failover.lease=" + lease.group(1) + "\n" : "") + text(failoverLines);
    }

    String postgresSettings() {
        return text(postgresLines);
    }

    private static String text(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
