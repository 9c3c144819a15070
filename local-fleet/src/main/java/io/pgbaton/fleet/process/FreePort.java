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
    private static final int SHARE = (LAST + 1 - FIRST) / PROCESSES;
    private static final int OWN_FIRST = FIRST + Integer.getInteger("pgbaton.test.process", 1) % PROCESSES * SHARE;
    private static final int THOUSAND = 1_000;
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private FreePort() {}

    /// Returns a free port that this JVM has not been given before.
    public static int next() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = OWN_FIRST + ThreadLocalRandom.current().nextInt(SHARE);
            if (GIVEN.add(port) && isFree(port)) {
                return port;
            }
        }
        throw new FleetException("No free port found between " + FIRST + " and " + LAST);
    }

    /// Returns the base of a range of 1000 ports for a fleet. Only the base port is checked.
    public static int nextThousand() {
        for (int port = OWN_FIRST; port < OWN_FIRST + SHARE; port += THOUSAND) {
            if (isFree(port)) {
                return port;
            }
        }
        throw new FleetException("All fleet port ranges from " + OWN_FIRST + " are in use. Stop another fleet.");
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
