package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.FleetNeed;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/// Moves a virtual IP address with `pgbaton-vip` through a partition and the loss of a host. It is sampled
/// throughout.
final class VirtualIpScenario {

    static final Scenario SCENARIO = new Scenario(
                    "virtual-ip",
                    "a virtual IP address, while the primary is cut off and then its successor's host is lost",
                    testbed -> new VirtualIpScenario(testbed).play())
            .needing(FleetNeed.VIRTUAL_IP);

    private final Testbed testbed;
    private int samples;
    private int shared;

    private VirtualIpScenario(Testbed testbed) {
        this.testbed = testbed;
    }

    private void play() {
        testbed.expect(
                new Expectation(Expectation.Handovers.TWO, Expectation.Loss.UNRECEIVED, Duration.ZERO, Duration.ZERO));
        NodePlan first = awaitOwner(_ -> true);
        // A network manager removes the address when it reconfigures the interface.
        ExternalCommand.run(
                Duration.ofMinutes(1),
                List.of(
                        "ip",
                        "-n",
                        testbed.netHost(first).namespace().name(),
                        "address",
                        "del",
                        HostFleet.VIRTUAL_IP + "/24",
                        "dev",
                        "eth0"));
        awaitOwner(first::equals);
        testbed.partitions().isolate(testbed.netHost(first));
        NodePlan second = awaitOwner(node -> !node.equals(first));
        testbed.partitions().heal();
        testbed.rearmFleet();

        testbed.powerOff(second);
        NodePlan third = awaitOwner(node -> !node.equals(second));
        // Unlike a rebooted host, a simulated one still has the address, which its hook must remove.
        testbed.powerOn(second);
        testbed.await(
                second.label() + " to drop the address", () -> !sample().contains(second) && testbed.accepts(second));
        awaitOwner(third::equals);
        testbed.note(samples + " samples, " + shared + " with the address on a second host whose server was running");
    }

    /// Waits until only an expected node has the address and a client reaches it there.
    private NodePlan awaitOwner(Predicate<NodePlan> expected) {
        testbed.await("the address to be on the primary only", () -> {
            List<NodePlan> owners = sample();
            return owners.size() == 1
                    && expected.test(owners.getFirst())
                    && testbed.hasRecentWrites(owners.getFirst())
                    && isReachable(owners.getFirst());
        });
        return testbed.currentPrimary();
    }

    /// Returns the running hosts that have the address.
    private List<NodePlan> sample() {
        List<NodePlan> owners = testbed.cluster().nodes().stream()
                .filter(node -> testbed.host(node).isGuardRunning() && hasAddress(node))
                .toList();
        samples++;
        if (owners.stream().filter(node -> testbed.host(node).isServerRunning()).count() > 1) {
            shared++;
            if (owners.stream()
                            .filter(node -> testbed.fleet()
                                    .servers()
                                    .snapshot(node)
                                    .filter(ServerSnapshot::isPrimary)
                                    .isPresent())
                            .count()
                    > 1) {
                testbed.fail("two hosts with the address accepted writes");
            }
        }
        return owners;
    }

    private boolean hasAddress(NodePlan node) {
        return testbed.netHost(node)
                .namespace()
                .call(() -> NetworkInterface.getByInetAddress(InetAddress.ofLiteral(HostFleet.VIRTUAL_IP)) != null);
    }

    /// Each node has a different port, so the connection also identifies the host.
    private boolean isReachable(NodePlan node) {
        return testbed.hosts().client().namespace().call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(HostFleet.VIRTUAL_IP, node.postgresPort()), 200);
                return true;
            } catch (IOException _) {
                return false;
            }
        });
    }
}
