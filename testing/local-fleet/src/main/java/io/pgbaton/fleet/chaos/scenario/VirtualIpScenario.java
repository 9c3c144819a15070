package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/// Moves a virtual IP address with `pgbaton-vip` through a partition and the loss of a host. It is sampled
/// throughout.
final class VirtualIpScenario {

    static final OutageScenario SCENARIO = new OutageScenario(
            "virtual-ip",
            "a virtual IP address, while the primary is cut off and then its successor's host is lost",
            OutageScenario.Needs.VIRTUAL_IP,
            run -> new VirtualIpScenario(run).play());

    private static final String ADDRESS = "10.86.0.250";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final OutageRun run;
    private final WatchedCluster cluster;
    private final Testbed testbed;
    private int samples;
    private int shared;

    private VirtualIpScenario(OutageRun run) {
        this.run = run;
        this.cluster = run.threeNodes();
        this.testbed = cluster.testbed();
    }

    /// Copies the script to where the agents can read it, and returns their setting.
    static String install(Path root) {
        ExternalCommand.run(
                TIMEOUT, List.of("install", Installation.find().distribution() + "/bin/pgbaton-vip", root.toString()));
        return "role_change_command = '[ $PGBATON_CLUSTER != orders ] || " + root + "/pgbaton-vip " + ADDRESS
                + "/24 eth0'\n";
    }

    private void play() {
        cluster.expect(
                new Expectation(Expectation.Handovers.TWO, Expectation.Loss.UNRECEIVED, Duration.ZERO, Duration.ZERO));
        NodePlan first = awaitOwner(_ -> true);
        testbed.partitions().isolate(testbed.netHost(first));
        NodePlan second = awaitOwner(node -> !node.equals(first));
        testbed.partitions().heal();
        run.awaitHealthy();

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
                            .filter(node -> run.fleet()
                                    .servers()
                                    .snapshot(node)
                                    .filter(ServerSnapshot::isPrimary)
                                    .isPresent())
                            .count()
                    > 1) {
                cluster.fail("two hosts with the address accepted writes");
            }
        }
        return owners;
    }

    private boolean hasAddress(NodePlan node) {
        return testbed.netHost(node)
                .namespace()
                .call(() -> NetworkInterface.getByInetAddress(InetAddress.ofLiteral(ADDRESS)) != null);
    }

    /// Each node has a different port, so the connection also identifies the host.
    private boolean isReachable(NodePlan node) {
        return testbed.clientHost().namespace().call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(ADDRESS, node.postgresPort()), 200);
                return true;
            } catch (IOException _) {
                return false;
            }
        });
    }
}
