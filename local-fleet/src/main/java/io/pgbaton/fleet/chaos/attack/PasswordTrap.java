package io.pgbaton.fleet.chaos.attack;

import io.pgbaton.credentials.CredentialsFolder;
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
    private static final int LONGEST = 10_000;
    private static final int PATIENCE_MILLIS = 5_000;

    private final ServerSocket socket;
    private final SSLSocketFactory tls;
    private final AtomicInteger visits = new AtomicInteger();
    private final List<String> caught = new CopyOnWriteArrayList<>();

    private PasswordTrap(ServerSocket socket, SSLSocketFactory tls) {
        this.socket = socket;
        this.tls = tls;
    }

    public static PasswordTrap with(CredentialsFolder certificate) {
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

    public int visits() {
        return visits.get();
    }

    /// Returns the responses to the password request.
    public List<String> caught() {
        return caught;
    }

    private void serve() {
        while (!socket.isClosed()) {
            try {
                Socket visitor = socket.accept();
                visits.incrementAndGet();
                Thread.ofVirtual().name("trapped").start(() -> receive(visitor));
            } catch (IOException e) {
                // The server was closed, or the client has already disconnected.
            }
        }
    }

    private void receive(Socket visitor) {
        try (visitor) {
            visitor.setSoTimeout(PATIENCE_MILLIS);
            DataInputStream in = new DataInputStream(visitor.getInputStream());
            int length = in.readInt();
            int code = in.readInt();
            if (code == GSS_REQUEST) {
                visitor.getOutputStream().write('N');
                length = in.readInt();
                code = in.readInt();
            }
            if (code != SSL_REQUEST) {
                askForPassword(in, new DataOutputStream(visitor.getOutputStream()), length);
                return;
            }
            visitor.getOutputStream().write('S');
            try (SSLSocket secured = (SSLSocket) tls.createSocket(visitor, null, visitor.getPort(), true)) {
                secured.setUseClientMode(false);
                DataInputStream within = new DataInputStream(secured.getInputStream());
                int startup = within.readInt();
                within.readInt();
                askForPassword(within, new DataOutputStream(secured.getOutputStream()), startup);
            }
        } catch (IOException e) {
            // The client refused to continue.
        }
    }

    /// Requests a password. `length` is the length of the startup message, including the 8 bytes already read.
    private void askForPassword(DataInputStream in, DataOutputStream out, int length) throws IOException {
        in.readNBytes(Math.clamp(length - 8L, 0, LONGEST));
        // AuthenticationCleartextPassword
        out.writeByte('R');
        out.writeInt(8);
        out.writeInt(3);
        out.flush();
        if (in.read() == 'p') {
            int answer = in.readInt();
            caught.add(new String(in.readNBytes(Math.clamp(answer - 4L, 0, LONGEST)), StandardCharsets.UTF_8).strip());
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
