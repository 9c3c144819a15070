package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Injects network partitions and packet loss. The bridge drops packets silently, like a broken switch, so peers
/// are not notified of a lost connection. Each change replaces all rules atomically and is idempotent.
public final class NetworkPartitions {

    private static final int HUNDRED_PERCENT = 100;
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);

    private final NetworkNamespace fabric;
    private final List<NetworkHost> all;
    private final Set<String> pairs = new TreeSet<>();
    private int lossPercent;

    NetworkPartitions(NetworkNamespace fabric, List<NetworkHost> all) {
        this.fabric = fabric;
        this.all = all;
    }

    /// Drops packets from `from` to `to`. The opposite direction is unchanged.
    public synchronized void oneWay(NetworkHost from, Collection<NetworkHost> to) {
        to.stream().filter(other -> !other.equals(from)).forEach(other -> pairs.add(pair(from, other)));
        apply();
    }

    /// Drops packets between `host` and `others` in both directions.
    public synchronized void between(NetworkHost host, Collection<NetworkHost> others) {
        others.stream().filter(other -> !other.equals(host)).forEach(other -> {
            pairs.add(pair(host, other));
            pairs.add(pair(other, host));
        });
        apply();
    }

    /// Drops all packets to and from `host`.
    public void isolate(NetworkHost host) {
        between(host, all);
    }

    /// Cuts `group` off from all other hosts in one step. Its hosts still reach each other.
    public synchronized void separate(Collection<NetworkHost> group) {
        for (NetworkHost inside : group) {
            all.stream().filter(other -> !group.contains(other)).forEach(outside -> {
                pairs.add(pair(inside, outside));
                pairs.add(pair(outside, inside));
            });
        }
        apply();
    }

    /// Drops `percent` percent of all packets that cross the bridge.
    public synchronized void setPacketLoss(int percent) {
        lossPercent = percent;
        apply();
    }

    /// Removes all partitions and packet loss.
    public synchronized void heal() {
        pairs.clear();
        lossPercent = 0;
        apply();
    }

    void prepare() {
        heal();
    }

    private static String pair(NetworkHost from, NetworkHost to) {
        return from.address() + " . " + to.address();
    }

    /// Adds the table before deleting it, because deleting a missing table is an error.
    private void apply() {
        List<String> lines = new ArrayList<>(List.of("add table bridge pgbaton", "delete table bridge pgbaton"));
        lines.add("table bridge pgbaton {");
        lines.add("  set cut { type ipv4_addr . ipv4_addr;"
                + (pairs.isEmpty() ? "" : " elements = { " + String.join(", ", new LinkedHashSet<>(pairs)) + " };")
                + " }");
        lines.add("  chain forward { type filter hook forward priority 0; policy accept;");
        lines.add("    ip saddr . ip daddr @cut drop");
        if (lossPercent >= HUNDRED_PERCENT) {
            lines.add("    meta protocol ip drop");
        } else if (lossPercent > 0) {
            lines.add("    meta protocol ip numgen random mod " + HUNDRED_PERCENT + " < " + lossPercent + " drop");
        }
        lines.add("  }");
        lines.add("}");
        run(String.join("\n", lines));
    }

    private void run(String rules) {
        try {
            Path file = Files.createTempFile("pgbaton-cuts", ".nft");
            try {
                Files.writeString(file, rules + "\n");
                List<String> command = new ArrayList<>(fabric.commandPrefix());
                command.addAll(List.of("nft", "-f", file.toString()));
                ExternalCommand.run(COMMAND_TIMEOUT, command);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new FleetException("Cannot write the nftables rules: " + e.getMessage(), e);
        }
    }
}
