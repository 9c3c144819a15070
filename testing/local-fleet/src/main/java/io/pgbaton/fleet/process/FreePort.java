package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// Finds unused ports on 127.0.0.1. They are below Linux's ephemeral range (32768 and above), so an outgoing
/// connection cannot take one before it is used.
///
/// A server that a test has killed still needs its port. Each port therefore stays reserved until this process exits,
/// through a lock on one byte of a file that all of the user's processes share.
public final class FreePort {

    private static final int FIRST_FLEET_PORT = 18_000;
    private static final int FLEET_PORT_RANGE = 1_000;
    private static final int FIRST = 25_000;
    private static final int LAST = 31_999;
    private static final int ATTEMPTS = 500;
    private static final Set<Integer> FLEET_RANGES = ConcurrentHashMap.newKeySet();

    private FreePort() {}

    /// Returns a free port that no running process has been given before.
    public static int next() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, LAST + 1);
            if (Reservations.reserve(port) && isFree(port)) {
                return port;
            }
        }
        throw new FleetException("No free port found between " + FIRST + " and " + LAST);
    }

    /// Like [#next], and also reserves the following port, from which an agent derives `peer_listen`.
    public static int nextPair() {
        int port = next();
        return Reservations.reserve(port + 1) && isFree(port + 1) ? port : nextPair();
    }

    /// Returns a reserved `host:port` that refuses connections.
    public static String closedAddress() {
        return "127.0.0.1:" + next();
    }

    /// Returns the base of a range of 1000 ports for a fleet. Only the base port is checked. This process is given a
    /// range again once its fleet has stopped.
    public static int nextFleetRange() {
        for (int port = FIRST_FLEET_PORT; port < FIRST; port += FLEET_PORT_RANGE) {
            if (Reservations.reserve(port)) {
                FLEET_RANGES.add(port);
            }
            if (FLEET_RANGES.contains(port) && isFree(port)) {
                return port;
            }
        }
        throw new FleetException("All fleet port ranges from " + FIRST_FLEET_PORT + " are in use. Stop another fleet.");
    }

    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Holds the lock file, which is opened on first use and never closed.
    static final class Reservations {

        private static final Path FILE =
                Path.of(System.getProperty("java.io.tmpdir"), "pgbaton-ports-" + System.getProperty("user.name"));
        private static final FileChannel LOCKS = open();

        private Reservations() {}

        /// Returns false if this or another process has already reserved `port`.
        static boolean reserve(int port) {
            try {
                return LOCKS.tryLock(port, 1, false) != null;
            } catch (OverlappingFileLockException _) {
                return false;
            } catch (IOException e) {
                throw new UncheckedIOException("Failed to reserve port " + port + " in " + FILE, e);
            }
        }

        private static FileChannel open() {
            try {
                return FileChannel.open(
                        FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            } catch (IOException e) {
                throw new UncheckedIOException("Failed to open the port reservations in " + FILE, e);
            }
        }
    }
}
