package io.pgbaton.fleet.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the network harness: partitions work in the requested directions, and cleanup leaves nothing behind.
@Tag("tools")
class NetworkTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int PORT = 7000;

    private Network network;
    private NetworkHost left;
    private NetworkHost right;
    private NetworkHost third;

    @BeforeEach
    void createHosts() {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        Map<String, String> addresses = new LinkedHashMap<>();
        addresses.put("left", "10.86.0.1");
        addresses.put("right", "10.86.0.2");
        addresses.put("third", "10.86.0.3");
        network = Network.of(addresses);
        left = network.host("left");
        right = network.host("right");
        third = network.host("third");
    }

    @AfterEach
    void removeHosts() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void hostsAreConnectedAndInvisibleToMachine() throws IOException {
        try (ServerSocket server = listenOn(right)) {
            assertThat(connects(left, right)).isTrue();
            assertThat(connects(right, right)).as("its own address").isTrue();
            assertThat(server.isBound()).isTrue();
        }
        assertThat(NetworkInterface.networkInterfaces().map(NetworkInterface::getName))
                .doesNotContain("bridge", left.port());
    }

    @Test
    void partitionAffectsOnlyGivenHostsUntilHealed() throws IOException {
        try (ServerSocket _ = listenOn(right)) {
            network.partitions().between(left, List.of(right));
            network.partitions().between(left, List.of(right));
            assertThat(isBlocked(left, right)).isTrue();
            assertThat(connects(third, right)).isTrue();

            network.partitions().heal();
            network.partitions().heal();
            assertThat(connects(left, right)).isTrue();
        }
    }

    @Test
    void isolatedHostReachesOnlyItself() throws IOException {
        try (ServerSocket _ = listenOn(right)) {
            network.partitions().isolate(right);

            assertThat(isBlocked(left, right)).isTrue();
            assertThat(isBlocked(third, right)).isTrue();
            assertThat(connects(right, right)).isTrue();
        }
    }

    /// The client's bytes arrive, but the response does not.
    @Test
    void oneWayPartitionAllowsOppositeDirection() throws IOException {
        try (ServerSocket server = listenOn(right);
                Socket client = left.namespace().call(() -> new Socket(right.address(), PORT));
                Socket accepted = server.accept()) {
            network.partitions().oneWay(right, List.of(left));
            accepted.setSoTimeout((int) TIMEOUT.toMillis());
            client.setSoTimeout(500);

            client.getOutputStream().write(1);
            assertThat(accepted.getInputStream().read()).isEqualTo(1);
            accepted.getOutputStream().write(2);
            assertThat(receivesByte(client)).isFalse();

            network.partitions().heal();
            client.setSoTimeout((int) TIMEOUT.toMillis());
            assertThat(client.getInputStream().read())
                    .as("retransmitted by TCP")
                    .isEqualTo(2);
        }
    }

    @Test
    void totalPacketLossBlocksConnectionsUntilReset() throws IOException {
        try (ServerSocket _ = listenOn(right)) {
            network.partitions().setPacketLoss(100);
            assertThat(isBlocked(left, right)).isTrue();
            network.partitions().setPacketLoss(0);
            assertThat(connects(left, right)).isTrue();
        }
    }

    /// Only one direction is delayed. Existing connections survive adding and removing the delay.
    @Test
    void delayedHostRespondsLaterAndKeepsConnections() throws IOException {
        try (ServerSocket server = listenOn(right);
                Socket client = left.namespace().call(() -> new Socket(right.address(), PORT));
                Socket accepted = server.accept()) {
            client.setSoTimeout((int) TIMEOUT.toMillis());
            accepted.setSoTimeout((int) TIMEOUT.toMillis());
            try (PacketDelay _ = PacketDelay.of(right, Duration.ofMillis(300))) {
                long begin = System.nanoTime();
                accepted.getOutputStream().write(1);
                assertThat(client.getInputStream().read()).isEqualTo(1);
                assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofMillis(295));
                assertThat(connects(third, right)).isTrue();
            }
            accepted.getOutputStream().write(2);
            assertThat(client.getInputStream().read()).isEqualTo(2);
            assertThat(connects(left, right)).isTrue();
        }
    }

    @Test
    void powerOffKillsAllProcessesOnHost() throws IOException {
        ProcessId sleeper = sleeperOn(left);
        ProcessId elsewhere = sleeperOn(right);

        network.powerOff(left);

        assertThat(sleeper.isAlive()).isFalse();
        assertThat(elsewhere.isAlive()).isTrue();
        assertThat(left.namespace().processes()).isEmpty();
        try (ServerSocket _ = listenOn(left)) {
            assertThat(isBlocked(right, left)).as("while the link is down").isTrue();
            network.powerOn(left);
            assertThat(Deadline.in(TIMEOUT).await(() -> connects(right, left))).isTrue();
        }
    }

    @Test
    void closeRemovesNamespacesAndProcesses() throws IOException {
        ProcessId sleeper = sleeperOn(left);
        String run = StaleRuns.nameOf(self());
        assertThat(StaleRuns.namesOf(run)).hasSize(4);

        network.close();
        network.close();

        assertThat(StaleRuns.namesOf(run)).isEmpty();
        assertThat(sleeper.isAlive()).isFalse();
    }

    @Test
    void sweepRemovesOnlyLeftoversOfDeadRuns() throws IOException {
        Process creator = new ProcessBuilder("sleep", "600").start();
        String dead = StaleRuns.nameOf(ProcessId.of(creator.pid()).orElseThrow());
        addNamespace(dead + "-host");
        Path directory = Files.createTempDirectory(dead + "-");
        creator.destroyForcibly();
        assertThat(Deadline.in(TIMEOUT).await(() -> !creator.isAlive())).isTrue();
        String unrelated = "stranger-" + ProcessHandle.current().pid();
        addNamespace(unrelated);
        try {
            StaleRuns.sweep();

            assertThat(StaleRuns.namesOf(dead)).isEmpty();
            assertThat(directory).doesNotExist();
            assertThat(StaleRuns.namesOf(StaleRuns.nameOf(self()))).hasSize(4);
            assertThat(Files.exists(Path.of("/run/netns", unrelated))).isTrue();
        } finally {
            new ProcessBuilder("ip", "netns", "delete", unrelated)
                    .start()
                    .onExit()
                    .join();
        }
    }

    private static void addNamespace(String namespace) throws IOException {
        Process process = new ProcessBuilder("ip", "netns", "add", namespace).start();
        assertThat(process.onExit().join().exitValue()).isZero();
    }

    private static ProcessId self() {
        return ProcessId.of(ProcessHandle.current().pid()).orElseThrow();
    }

    private static ProcessId sleeperOn(NetworkHost host) throws IOException {
        List<String> command = new ArrayList<>(host.namespace().commandPrefix());
        command.addAll(List.of("sleep", "600"));
        Process process = new ProcessBuilder(command).start();
        ProcessId id = ProcessId.of(process.pid()).orElseThrow();
        assertThat(Deadline.in(TIMEOUT).await(() -> host.namespace().processes().contains(id)))
                .isTrue();
        return id;
    }

    private static ServerSocket listenOn(NetworkHost host) {
        return host.namespace().call(() -> new ServerSocket(PORT, 50, InetAddress.getByName(host.address())));
    }

    private static boolean connects(NetworkHost from, NetworkHost to) {
        return connects(from, to, TIMEOUT);
    }

    private static boolean isBlocked(NetworkHost from, NetworkHost to) {
        return !connects(from, to, Duration.ofSeconds(1));
    }

    private static boolean connects(NetworkHost from, NetworkHost to, Duration timeout) {
        return from.namespace().call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(to.address(), PORT), (int) timeout.toMillis());
                return true;
            } catch (IOException _) {
                return false;
            }
        });
    }

    private static boolean receivesByte(Socket socket) {
        try {
            return socket.getInputStream().read() >= 0;
        } catch (IOException _) {
            return false;
        }
    }
}
