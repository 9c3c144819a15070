package io.pgbaton.agent.postgres;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/// Implements the PostgreSQL protocol up to the password request, and records what the client sends after it.
public final class FakePostgresServer implements AutoCloseable {

    public static final int CLEAR_TEXT = 3;
    public static final int MD5 = 5;

    private static final int ENCRYPTION_REQUESTS_FROM = 80877103;

    private final ServerSocket socket;
    private final int method;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final AtomicInteger passwordRequests = new AtomicInteger();

    public FakePostgresServer(int method) throws IOException {
        this.socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.method = method;
        Thread.ofVirtual().start(this::serve);
    }

    public int port() {
        return socket.getLocalPort();
    }

    /// Returns the number of password requests sent.
    public int passwordRequests() {
        return passwordRequests.get();
    }

    /// Returns everything received after a password request.
    public synchronized String received() {
        return received.toString(StandardCharsets.ISO_8859_1);
    }

    private void serve() {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                respond(new DataInputStream(client.getInputStream()), new DataOutputStream(client.getOutputStream()));
            } catch (IOException e) {
                // continue with the next client
            }
        }
    }

    private void respond(DataInputStream in, DataOutputStream out) throws IOException {
        while (startup(in) >= ENCRYPTION_REQUESTS_FROM) {
            out.writeByte('N');
            out.flush();
        }
        passwordRequests.incrementAndGet();
        out.writeByte('R');
        out.writeInt(method == MD5 ? 12 : 8);
        out.writeInt(method);
        if (method == MD5) {
            out.writeInt(0x73616c74);
        }
        out.flush();
        byte[] respond = in.readNBytes(1000);
        synchronized (this) {
            received.writeBytes(respond);
        }
    }

    private static int startup(DataInputStream in) throws IOException {
        byte[] rest = new byte[in.readInt() - 8];
        int code = in.readInt();
        in.readFully(rest);
        return code;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
