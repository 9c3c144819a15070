package io.pgbaton.fleet.chaos.security;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.fleet.FleetException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// A fake PostgreSQL server that requests cleartext passwords. It serves TLS with a node's certificate to simulate
/// a compromised host, and counts all connections.
public final class PasswordTrap implements AutoCloseable {

    private static final int SSL_REQUEST = 80_877_103;
    private static final int GSS_REQUEST = 80_877_104;
    private static final int MAX_MESSAGE_BYTES = 10_000;
    private static final int READ_TIMEOUT_MILLIS = 5_000;

    private final ServerSocket socket;
    private final SSLSocketFactory tls;
    private final AtomicInteger connections = new AtomicInteger();
    private final List<String> receivedPasswords = new CopyOnWriteArrayList<>();

    private PasswordTrap(ServerSocket socket, SSLSocketFactory tls) {
        this.socket = socket;
        this.tls = tls;
    }

    public static PasswordTrap with(CredentialsDirectory certificate) {
        try {
            PasswordTrap trap = new PasswordTrap(
                    new ServerSocket(0, 50, InetAddress.getLoopbackAddress()),
                    new LiveCredentials(certificate).context().getSocketFactory());
            Thread.ofVirtual().name("trap").start(trap::serve);
            return trap;
        } catch (IOException e) {
            throw new FleetException("Cannot open the fake server's port: " + e.getMessage(), e);
        }
    }

    public int port() {
        return socket.getLocalPort();
    }

    public int connections() {
        return connections.get();
    }

    /// Returns the responses to the password request.
    public List<String> receivedPasswords() {
        return receivedPasswords;
    }

    private void serve() {
        while (!socket.isClosed()) {
            try {
                Socket client = socket.accept();
                connections.incrementAndGet();
                Thread.ofVirtual().name("trapped").start(() -> receive(client));
            } catch (IOException e) {
                // The server was closed, or the client has already disconnected.
            }
        }
    }

    private void receive(Socket client) {
        try (client) {
            client.setSoTimeout(READ_TIMEOUT_MILLIS);
            DataInputStream in = new DataInputStream(client.getInputStream());
            int length = in.readInt();
            int code = in.readInt();
            if (code == GSS_REQUEST) {
                client.getOutputStream().write('N');
                length = in.readInt();
                code = in.readInt();
            }
            if (code != SSL_REQUEST) {
                askForPassword(in, new DataOutputStream(client.getOutputStream()), length);
                return;
            }
            client.getOutputStream().write('S');
            try (SSLSocket secured = (SSLSocket) tls.createSocket(client, null, client.getPort(), true)) {
                secured.setUseClientMode(false);
                DataInputStream tlsInput = new DataInputStream(secured.getInputStream());
                int startup = tlsInput.readInt();
                tlsInput.readInt();
                askForPassword(tlsInput, new DataOutputStream(secured.getOutputStream()), startup);
            }
        } catch (IOException e) {
            // The client refused to continue.
        }
    }

    /// Requests a password. `length` is the length of the startup message, including the 8 bytes already read.
    private void askForPassword(DataInputStream in, DataOutputStream out, int length) throws IOException {
        in.readNBytes(Math.clamp(length - 8L, 0, MAX_MESSAGE_BYTES));
        // AuthenticationCleartextPassword
        out.writeByte('R');
        out.writeInt(8);
        out.writeInt(3);
        out.flush();
        if (in.read() == 'p') {
            int responseLength = in.readInt();
            receivedPasswords.add(new String(
                            in.readNBytes(Math.clamp(responseLength - 4L, 0, MAX_MESSAGE_BYTES)),
                            StandardCharsets.UTF_8)
                    .strip());
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket accepts no more connections either way.
        }
    }
}
