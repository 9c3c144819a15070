package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// Finds unused ports on 127.0.0.1. They are below Linux's ephemeral range (32768 and above), so an outgoing
/// connection cannot take one before it is used. They are random, so concurrent builds rarely conflict. Each of the
/// two test processes of a module uses half of the range, because a server that a test has killed still needs its
/// port.
public final class FreePort {

    private static final int FIRST = 18_000;
    private static final int LAST = 31_999;
    private static final int ATTEMPTS = 500;
    private static final int PROCESSES = 2;
    private static final int PORTS_PER_PROCESS = (LAST + 1 - FIRST) / PROCESSES;
    private static final int FIRST_OF_THIS_PROCESS =
            FIRST + Integer.getInteger("pgbaton.test.process", 1) % PROCESSES * PORTS_PER_PROCESS;
    private static final int FLEET_PORT_RANGE = 1_000;
    private static final Set<Integer> ALLOCATED = ConcurrentHashMap.newKeySet();

    private FreePort() {}

    /// Returns a free port that this JVM has not been given before.
    public static int next() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = FIRST_OF_THIS_PROCESS + ThreadLocalRandom.current().nextInt(PORTS_PER_PROCESS);
            if (ALLOCATED.add(port) && isFree(port)) {
                return port;
            }
        }
        throw new FleetException("No free port found between " + FIRST + " and " + LAST);
    }

    /// Returns the base of a range of 1000 ports for a fleet. Only the base port is checked.
    public static int nextFleetRange() {
        for (int port = FIRST_OF_THIS_PROCESS;
                port < FIRST_OF_THIS_PROCESS + PORTS_PER_PROCESS;
                port += FLEET_PORT_RANGE) {
            if (isFree(port)) {
                return port;
            }
        }
        throw new FleetException(
                "All fleet port ranges from " + FIRST_OF_THIS_PROCESS + " are in use. Stop another fleet.");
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
}
