package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.NodePlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The disks of the soak's nodes.
record SoakDisks(HostFleet hosts) {
    /// Discards what the killed processes of `node` have not synced, except for their logs.
    void losePower(NodePlan node) {
        FleetDirectory folder = hosts.fleet().folder();
        try {
            byte[] agentLog = Files.readAllBytes(folder.agentLog(node));
            byte[] serverLog = Files.readAllBytes(folder.postgresLog(node));
            hosts.disk(node).losePower();
            Files.write(folder.agentLog(node), agentLog);
            Files.write(folder.postgresLog(node), serverLog);
        } catch (IOException | FleetException e) {
            // A FleetException would count as a fault that was impossible.
            throw new IllegalStateException("Failed to cut the power of " + node.label() + ": " + e, e);
        }
    }

    /// Identifies a data directory, or returns empty while it is being replaced. A clone changes the result and a
    /// rewind does not, so detecting a clone does not rely on events.
    Optional<List<Object>> identity(NodePlan node) {
        Path data = hosts.fleet().folder().dataDirectory(node);
        try {
            return Optional.of(List.of(
                    Files.getAttribute(data.resolve("base"), "unix:ino"),
                    Files.getAttribute(data.resolve("global"), "unix:ino")));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the data directory of " + node.label(), e);
        }
    }
}
