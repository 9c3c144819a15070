package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The settings that the user of a fleet chooses, whatever its [FleetLayout].
///
/// @param secured whether to use production security settings
/// @param agentLines lines to add to every `agent.conf`
/// @param failoverLines lines to add to every `failover.properties`
/// @param postgresLines lines to add to every `postgresql.conf`
/// @param postgres the PostgreSQL version, if it is not the installed one
/// @param olderVersion the unpacked distribution for [FleetLayout#OLDER_VERSION] and [FleetLayout#MIXED_AGENTS]
/// @param diskMegabytes the size of each disk of [FleetNeed#DISKS]
/// @param controlHosts whether the brokers have the settings of a control host instead of Kafka's defaults
public record FleetSpec(
        boolean secured,
        List<String> agentLines,
        List<String> failoverLines,
        List<String> postgresLines,
        Optional<PostgresBinaries> postgres,
        Optional<Path> olderVersion,
        long diskMegabytes,
        boolean controlHosts) {
    private static final long DEFAULT_DISK_MEGABYTES = 600;

    public static FleetSpec of(boolean secured, List<String> agentLines) {
        return new FleetSpec(
                secured,
                agentLines,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                DEFAULT_DISK_MEGABYTES,
                false);
    }

    public FleetSpec withPostgres(PostgresBinaries binaries, String... lines) {
        return new FleetSpec(
                secured,
                agentLines,
                failoverLines,
                List.of(lines),
                Optional.of(binaries),
                olderVersion,
                diskMegabytes,
                controlHosts);
    }

    public FleetSpec withFailoverLine(String line) {
        return new FleetSpec(
                secured, agentLines, List.of(line), postgresLines, postgres, olderVersion, diskMegabytes, controlHosts);
    }

    public FleetSpec withDisks(long megabytes) {
        return new FleetSpec(
                secured, agentLines, failoverLines, postgresLines, postgres, olderVersion, megabytes, controlHosts);
    }

    public FleetSpec onControlHosts() {
        return new FleetSpec(
                secured, agentLines, failoverLines, postgresLines, postgres, olderVersion, diskMegabytes, true);
    }

    public FleetSpec upgradingFrom(Path directory) {
        if (!Files.isExecutable(directory.resolve("bin/pgbaton-agent"))) {
            throw new FleetException("Cannot upgrade from " + directory
                    + ": it has no bin/pgbaton-agent. Specify an unpacked distribution.");
        }
        return new FleetSpec(
                secured,
                agentLines,
                failoverLines,
                postgresLines,
                postgres,
                Optional.of(directory),
                diskMegabytes,
                controlHosts);
    }

    /// The loopback fleet is always secured, because its scenarios test the security features.
    FleetPlan plan(FleetLayout layout) {
        FleetPlan plan = layout.plan()
                .withPostgres(postgres.stream()
                        .map(binaries -> binaries.directory().toAbsolutePath().toString())
                        .toList());
        return secured || layout == FleetLayout.LOOPBACK ? plan : plan.insecure();
    }
}
