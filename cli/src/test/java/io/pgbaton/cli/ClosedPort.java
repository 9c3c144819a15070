package io.pgbaton.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/// Ports that refuse connections. Each is bound without listening, so no other process can take it.
enum ClosedPort {
    FIRST,
    SECOND;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Socket socket = new Socket();

    ClosedPort() {
        try {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int number() {
        return socket.getLocalPort();
    }

    String address() {
        return "127.0.0.1:" + number();
    }

    String url() {
        return "http://" + address();
    }
}
