package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.process.ProcessId;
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

    private static final Path ALL = Path.of("/run/netns");
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));
    private static final Pattern OURS = Pattern.compile("(pgbaton-(\\d+)-(\\d+))-.+");
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private StaleRuns() {}

    static String nameOf(ProcessId maker) {
        return "pgbaton-" + maker.pid() + "-" + maker.startTicks();
    }

    /// Removes what dead runs left behind.
    static void sweep() {
        all().stream()
                .map(OURS::matcher)
                .filter(Matcher::matches)
                .filter(StaleRuns::isDead)
                .map(ours -> ours.group(1))
                .distinct()
                .toList()
                .forEach(StaleRuns::remove);
        sweepFolders();
    }

    /// Unmounts the disks in the directories of dead runs, and deletes the directories.
    private static void sweepFolders() {
        for (String name : entries(TEMPORARY)) {
            Matcher ours = OURS.matcher(name);
            if (ours.matches() && isDead(ours)) {
                ExternalCommand.run(
                        PATIENCE,
                        List.of(
                                "sh",
                                "-c",
                                "grep -o ' " + TEMPORARY.resolve(name)
                                        + "/[^ ]*' /proc/mounts | xargs -r -n 1 umount"));
                Folders.delete(TEMPORARY.resolve(name));
            }
        }
    }

    private static boolean isDead(Matcher ours) {
        return !new ProcessId(Long.parseLong(ours.group(2)), Long.parseLong(ours.group(3))).isAlive();
    }

    /// Removes every namespace of one run with the processes in it.
    static void remove(String run) {
        for (String name : namesOf(run)) {
            new NetworkNamespace(name).killAll();
        }
        for (String name : namesOf(run)) {
            ExternalCommand.Ended ended = ExternalCommand.tryToRun(PATIENCE, List.of("ip", "netns", "delete", name));
            // Another run may be removing it concurrently.
            if (ended.status() != 0 && all().contains(name)) {
                throw new FleetException("Cannot remove namespace " + name + ": " + ended.output());
            }
        }
    }

    static List<String> namesOf(String run) {
        return all().stream().filter(name -> name.startsWith(run + "-")).toList();
    }

    private static List<String> all() {
        return Optional.of(ALL)
                .filter(Files::isDirectory)
                .map(StaleRuns::entries)
                .orElse(List.of());
    }

    private static List<String> entries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list " + folder, e);
        }
    }
}
