package io.pgbaton.fleet.run;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.FleetState;
import io.pgbaton.fleet.plan.StateFile;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks that run before the first process starts, so that a failed check leaves nothing partially started.
public final class Preflight {

    /// Measured: an empty data directory with its first WAL is about 60 MB, and the demo adds to it.
    private static final long MB_PER_SERVER = 150;

    private static final long BASE_MB = 300;

    private Preflight() {}

    /// Rejects a directory that is in use, and deletes one whose processes have all exited.
    static void clearDirectory(FleetDirectory folder) {
        StateFile file = new StateFile(folder.state());
        FleetState previous = file.read().orElse(null);
        if (previous == null) {
            refuseForeign(folder.root());
            return;
        }
        List<String> alive = previous.processes().entrySet().stream()
                .filter(entry -> entry.getValue().isAlive())
                .map(Map.Entry::getKey)
                .toList();
        boolean servers = FleetShutdown.serversOf(folder, previous.plan())
                .anyMatch(server -> !server.processes().all().isEmpty());
        if (!alive.isEmpty() || servers) {
            throw new FleetException(
                    previous.complete()
                            ? "A sandbox is already running in " + folder.root()
                                    + ". Run ./sandbox status to inspect it or ./sandbox down to stop it."
                            : "A partially started sandbox in " + folder.root() + " is still running ("
                                    + (alive.isEmpty() ? "servers" : String.join(", ", alive))
                                    + "). Run ./sandbox down to stop it.");
        }
        TestDirectories.delete(folder.root());
    }

    /// Rejects a directory with other contents, because `down --purge` would delete them.
    private static void refuseForeign(Path root) {
        if (!Files.isDirectory(root)) {
            return;
        }
        try (Stream<Path> entries = Files.list(root)) {
            if (entries.findAny().isPresent()) {
                throw new FleetException(
                        root + " is not empty and is not a sandbox. Choose another directory with --dir.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list " + root, e);
        }
    }

    static void requirePorts(Map<Integer, String> ports, FleetPlan plan) {
        ports.forEach((port, purpose) -> {
            if (!FreePort.isFree(port)) {
                throw new FleetException("Port " + port + ", needed for the " + purpose + ", is in use"
                        + PortHolder.of(port).map(holder -> " by " + holder).orElse("")
                        + ". Stop that process, or choose other ports with --base-port (currently " + plan.basePort()
                        + ").");
            }
        });
    }

    static void requireSpace(FleetPlan plan, Path root) {
        long needed = BASE_MB + MB_PER_SERVER * (plan.nodes().size() + 1);
        try {
            long free = Files.getFileStore(root).getUsableSpace() / (1024 * 1024);
            if (free < needed) {
                throw new FleetException(root + " has " + free + " MB free, but this fleet needs about " + needed
                        + " MB. Free some disk space, or choose another directory with --dir.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot determine the free space in " + root, e);
        }
    }
}
