package io.pgbaton.agent.postgres;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Tests whether a postmaster is alive, like libpq's `PQping`. Any response to a startup packet counts; the login
/// is never completed.
public final class Ping {

    private static final int PROTOCOL_3_0 = 3 << 16;
    private static final int RESPONSE_BYTES = 9;

    /// The result of a ping.
    public enum Result {
        /// The server rejected the connection or requested a password that it verifies itself, so a login is
        /// quick.
        RESPONDING,
        /// The server uses external authentication (LDAP, RADIUS, PAM or Kerberos), which can delay a login.
        EXTERNAL_AUTHENTICATION,
        /// Nothing is listening at the address.
        NOT_LISTENING,
        SILENT
    }

    private Ping() {}

    /// Pings a Unix socket or TCP address.
    static Result at(SocketAddress address, List<String> startup, Duration timeout) {
        FutureTask<Result> task = new FutureTask<>(() -> send(address, startup));
        Thread thread = Thread.ofPlatform().daemon().name("ping").start(task);
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The interrupt closes the channel.
            thread.interrupt();
            return Result.SILENT;
        } catch (ExecutionException e) {
            return e.getCause() instanceof ConnectException || e.getCause() instanceof java.net.SocketException
                    ? Result.NOT_LISTENING
                    : Result.SILENT;
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            return Result.SILENT;
        }
    }

    private static Result send(SocketAddress address, List<String> startup) throws IOException {
        try (SocketChannel channel = SocketChannel.open(address)) {
            channel.write(ByteBuffer.wrap(packet(startup)));
            ByteBuffer response = ByteBuffer.allocate(RESPONSE_BYTES);
            while (response.hasRemaining() && channel.read(response) >= 0) {
                // Continue after a short read.
            }
            response.flip();
            return interpret(response);
        }
    }

    /// An `R` message contains its length and the authentication method.
    private static Result interpret(ByteBuffer response) {
        if (!response.hasRemaining()) {
            return Result.SILENT;
        }
        boolean authenticationRequest = response.remaining() == RESPONSE_BYTES && response.get() == 'R';
        return authenticationRequest && EXTERNAL_METHODS.contains(response.getInt(5))
                ? Result.EXTERNAL_AUTHENTICATION
                : Result.RESPONDING;
    }

    /// Cleartext password, GSSAPI and SSPI.
    private static final List<Integer> EXTERNAL_METHODS = List.of(3, 7, 9);

    private static byte[] packet(List<String> startup) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (String word : startup) {
            body.writeBytes(word.getBytes(StandardCharsets.UTF_8));
            body.write(0);
        }
        body.write(0);
        ByteArrayOutputStream packet = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(packet);
        out.writeInt(8 + body.size());
        out.writeInt(PROTOCOL_3_0);
        body.writeTo(out);
        return packet.toByteArray();
    }
}
