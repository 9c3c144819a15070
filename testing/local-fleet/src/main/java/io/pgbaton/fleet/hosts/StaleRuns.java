package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Removes the namespaces and directories that dead runs left behind. Only names of the form `pgbaton-<pid>-<start
/// ticks>-<host>` whose creating process is dead are removed.
final class StaleRuns {

    private static final Path NETNS_DIRECTORY = Path.of("/run/netns");
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));
    private static final Pattern NAME_PATTERN = Pattern.compile("(pgbaton-(\\d+)-(\\d+))-.+");
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);

    private StaleRuns() {}

    static String nameOf(ProcessId creator) {
        return "pgbaton-" + creator.pid() + "-" + creator.startTicks();
    }

    /// Removes what dead runs left behind.
    static void sweep() {
        all().stream()
                .map(NAME_PATTERN::matcher)
                .filter(Matcher::matches)
                .filter(StaleRuns::isDead)
                .map(match -> match.group(1))
                .distinct()
                .toList()
                .forEach(StaleRuns::remove);
        sweepDirectories();
    }

    /// Unmounts the disks in the directories of dead runs, and deletes the directories.
    private static void sweepDirectories() {
        for (String name : entries(TEMPORARY)) {
            Matcher match = NAME_PATTERN.matcher(name);
            if (match.matches() && isDead(match)) {
                ExternalCommand.run(
                        COMMAND_TIMEOUT,
                        List.of(
                                "sh",
                                "-c",
                                "grep -o ' " + TEMPORARY.resolve(name)
                                        + "/[^ ]*' /proc/mounts | xargs -r -n 1 umount"));
                TestDirectories.delete(TEMPORARY.resolve(name));
            }
        }
    }

    private static boolean isDead(Matcher match) {
        return !new ProcessId(Long.parseLong(match.group(2)), Long.parseLong(match.group(3))).isAlive();
    }

    /// Removes every namespace of one run with the processes in it.
    static void remove(String run) {
        for (String name : namesOf(run)) {
            new NetworkNamespace(name).killAll();
        }
        for (String name : namesOf(run)) {
            ExternalCommand.Result result =
                    ExternalCommand.tryToRun(COMMAND_TIMEOUT, List.of("ip", "netns", "delete", name));
            // Another run may be removing it concurrently.
            if (result.status() != 0 && all().contains(name)) {
                throw new FleetException("Cannot remove namespace " + name + ": " + result.output());
            }
        }
    }

    static List<String> namesOf(String run) {
        return all().stream().filter(name -> name.startsWith(run + "-")).toList();
    }

    private static List<String> all() {
        return Optional.of(NETNS_DIRECTORY)
                .filter(Files::isDirectory)
                .map(StaleRuns::entries)
                .orElse(List.of());
    }

    private static List<String> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list " + directory, e);
        }
    }
}
