package io.pgbaton.agent.postgres.session;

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
    private static final int ANSWER_BYTES = 9;

    /// The result of a ping.
    public enum Answer {
        /// The server rejected the connection or requested a password that it verifies itself, so a login is quick.
        LIVES,
        /// The server uses external authentication (LDAP, RADIUS, PAM or Kerberos), which can delay a login.
        ASKS_OTHERS,
        /// Nothing is listening at the address.
        NOBODY,
        SILENT
    }

    private Ping() {}

    /// Pings a Unix socket or TCP address.
    static Answer at(SocketAddress address, List<String> startup, Duration patience) {
        FutureTask<Answer> asked = new FutureTask<>(() -> ask(address, startup));
        Thread thread = Thread.ofPlatform().daemon().name("ping").start(asked);
        try {
            return asked.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The interrupt closes the channel.
            thread.interrupt();
            return Answer.SILENT;
        } catch (ExecutionException e) {
            return e.getCause() instanceof ConnectException || e.getCause() instanceof java.net.SocketException
                    ? Answer.NOBODY
                    : Answer.SILENT;
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            return Answer.SILENT;
        }
    }

    private static Answer ask(SocketAddress address, List<String> startup) throws IOException {
        try (SocketChannel channel = SocketChannel.open(address)) {
            channel.write(ByteBuffer.wrap(packet(startup)));
            ByteBuffer answer = ByteBuffer.allocate(ANSWER_BYTES);
            while (answer.hasRemaining() && channel.read(answer) >= 0) {
                // Continue after a short read.
            }
            answer.flip();
            return meaning(answer);
        }
    }

    /// An `R` message contains its length and the authentication method.
    private static Answer meaning(ByteBuffer answer) {
        if (!answer.hasRemaining()) {
            return Answer.SILENT;
        }
        boolean asks = answer.remaining() == ANSWER_BYTES && answer.get() == 'R';
        return asks && OTHERS.contains(answer.getInt(5)) ? Answer.ASKS_OTHERS : Answer.LIVES;
    }

    /// Cleartext password, GSSAPI and SSPI.
    private static final List<Integer> OTHERS = List.of(3, 7, 9);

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
