package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Simulated hosts connected by one bridge. The bridge is in a dedicated namespace, the *fabric*, so the machine's
/// network and firewall are not changed, and several networks can use the same addresses.
///
/// Each namespace name identifies the process that created it. A later run can therefore remove exactly the
/// namespaces that a killed run left behind.
public final class Network implements AutoCloseable {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);
    private static final String FABRIC = "fabric";

    private final String run;
    private final Map<String, NetworkHost> hosts;
    private final NetworkPartitions partitions;

    private Network(String run, Map<String, NetworkHost> hosts) {
        this.run = run;
        this.hosts = hosts;
        this.partitions = new NetworkPartitions(namespace(run, FABRIC), List.copyOf(hosts.values()));
    }

    /// Creates a host for each name, with the given address in one /24 network. First removes the leftovers of dead
    /// runs.
    public static Network of(Map<String, String> addresses) {
        HostRequirements.require();
        StaleRuns.sweep();
        ProcessId self = ProcessId.of(ProcessHandle.current().pid())
                .orElseThrow(() -> new FleetException("Cannot find this process in /proc"));
        String run = StaleRuns.nameOf(self);
        Map<String, NetworkHost> hosts = new LinkedHashMap<>();
        addresses.forEach((name, address) ->
                hosts.put(name, new NetworkHost(name, address, namespace(run, name), "p" + hosts.size())));
        Network network = new Network(run, hosts);
        try {
            shell(network.setupScript());
            network.partitions.prepare();
        } catch (FleetException e) {
            network.close();
            throw e;
        }
        return network;
    }

    /// Creates a temporary directory named after this run, so that a later run can remove it if this one dies.
    public Path newDirectory() {
        return TestDirectories.temporary(run.substring("pgbaton-".length()));
    }

    public NetworkHost host(String name) {
        NetworkHost host = hosts.get(name);
        if (host == null) {
            throw new FleetException("Unknown host " + name + ". This network has: " + hosts.keySet());
        }
        return host;
    }

    public Collection<NetworkHost> hosts() {
        return List.copyOf(hosts.values());
    }

    public NetworkPartitions partitions() {
        return partitions;
    }

    /// Simulates a power failure. Takes the link down first, so that peers see no connection close, and then kills
    /// all processes.
    public void powerOff(NetworkHost host) {
        setLink(host, "down");
        host.namespace().killAll();
    }

    /// Brings the link up again. The caller must restart the processes.
    public void powerOn(NetworkHost host) {
        setLink(host, "up");
    }

    /// Kills all processes on the hosts and removes the hosts. Idempotent.
    @Override
    public void close() {
        StaleRuns.remove(run);
    }

    private void setLink(NetworkHost host, String state) {
        ExternalCommand.run(
                COMMAND_TIMEOUT, List.of("ip", "-n", namespace(run, FABRIC).name(), "link", "set", host.port(), state));
    }

    private static NetworkNamespace namespace(String run, String name) {
        return new NetworkNamespace(run + "-" + name);
    }

    private String setupScript() {
        String fabric = namespace(run, FABRIC).name();
        StringBuilder script = new StringBuilder("""
                ip netns add %1$s
                ip -n %1$s link set lo up
                ip -n %1$s link add bridge type bridge forward_delay 0 stp_state 0
                ip -n %1$s link set bridge up
                """.formatted(fabric));
        for (NetworkHost host : hosts.values()) {
            script.append("""
                    ip netns add %1$s
                    ip link add eth0 netns %1$s type veth peer name %3$s netns %2$s
                    ip -n %2$s link set %3$s master bridge up
                    ip -n %1$s addr add %4$s/24 dev eth0
                    ip -n %1$s link set lo up
                    ip -n %1$s link set eth0 up
                    """.formatted(host.namespace().name(), fabric, host.port(), host.address()));
        }
        return script.toString();
    }

    private static void shell(String script) {
        ExternalCommand.run(COMMAND_TIMEOUT, List.of("sh", "-ec", script));
    }
}
