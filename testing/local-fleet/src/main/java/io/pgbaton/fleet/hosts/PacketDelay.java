package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Delays all packets that one host sends. Many kernels lack netem, so the host routes its packets into a TUN
/// device, and this class writes each one back after the delay. Addresses do not change, so existing connections
/// survive.
public final class PacketDelay implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Path TUNNEL = Path.of("/dev/net/tun");
    private static final String NAME = "slow0";
    private static final long SET_INTERFACE = 0x400454caL;
    private static final short PACKETS_ONLY = 0x1001;
    private static final int REQUEST_BYTES = 40;
    private static final int FLAGS_OFFSET = 16;
    private static final int MAX_PACKET_BYTES = 65_536;

    private final NetworkHost host;
    private final Duration delay;
    private final int descriptor;
    private final BlockingQueue<Packet> inFlight = new LinkedBlockingQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    private record Packet(long dueNanos, MemorySegment bytes) {}

    private PacketDelay(NetworkHost host, Duration delay, int descriptor) {
        this.host = host;
        this.delay = delay;
        this.descriptor = descriptor;
    }

    /// Starts delaying the packets that `host` sends.
    public static PacketDelay of(NetworkHost host, Duration delay) {
        int descriptor = host.namespace().call(PacketDelay::tunnel);
        PacketDelay packetDelay = new PacketDelay(host, delay, descriptor);
        String network = host.address().substring(0, host.address().lastIndexOf('.')) + ".0";
        // Route locally generated packets into the tunnel, and forward the tunnel's output to the network.
        packetDelay.runOnHost("""
                ip link set slow0 up
                echo 1 > /proc/sys/net/ipv4/ip_forward
                echo 0 > /proc/sys/net/ipv4/conf/all/rp_filter
                echo 0 > /proc/sys/net/ipv4/conf/slow0/rp_filter
                echo 1 > /proc/sys/net/ipv4/conf/slow0/accept_local
                ip route add %1$s/24 dev slow0 src %2$s table 101
                ip rule add pref 101 iif lo to %1$s/24 lookup 101
                """.formatted(network, host.address()));
        packetDelay.startThread("reader", packetDelay::readPackets);
        packetDelay.startThread("writer", packetDelay::releasePackets);
        return packetDelay;
    }

    /// Removes the delay. Packets in flight are dropped, which TCP tolerates. Idempotent.
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        runOnHost("ip rule del pref 101; ip link delete " + NAME);
        for (Thread thread : threads) {
            try {
                thread.join(TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
        LinuxSyscalls.close(descriptor);
    }

    private static int tunnel() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocate(REQUEST_BYTES);
            request.setString(0, NAME);
            request.set(ValueLayout.JAVA_SHORT, FLAGS_OFFSET, PACKETS_ONLY);
            return LinuxSyscalls.openDevice(TUNNEL, SET_INTERFACE, request);
        }
    }

    private void startThread(String name, Runnable work) {
        Thread thread =
                Thread.ofPlatform().daemon().name(host.name() + " " + name).start(work);
        threads.add(thread);
    }

    /// Reads until the tunnel is deleted.
    private void readPackets() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(MAX_PACKET_BYTES);
            while (!closed) {
                long length = LinuxSyscalls.read(descriptor, buffer);
                if (length < 0) {
                    return;
                }
                byte[] bytes = buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE);
                inFlight.add(new Packet(System.nanoTime() + delay.toNanos(), MemorySegment.ofArray(bytes)));
            }
        }
    }

    /// All packets have the same delay, so their order is preserved.
    private void releasePackets() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(MAX_PACKET_BYTES);
            while (!closed) {
                Packet packet = inFlight.poll(100, TimeUnit.MILLISECONDS);
                if (packet == null) {
                    continue;
                }
                for (long remaining = packet.dueNanos() - System.nanoTime();
                        remaining > 0 && !closed;
                        remaining = packet.dueNanos() - System.nanoTime()) {
                    LockSupport.parkNanos(remaining);
                }
                MemorySegment outgoing = buffer.asSlice(0, packet.bytes().byteSize());
                LinuxSyscalls.write(descriptor, outgoing.copyFrom(packet.bytes()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }

    private void runOnHost(String script) {
        List<String> command = new ArrayList<>(host.namespace().commandPrefix());
        command.addAll(List.of("sh", "-ec", script));
        ExternalCommand.run(TIMEOUT, command);
    }
}
