package io.pgbaton.kafka.check;

import io.pgbaton.kafka.BusAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// To be asked before a client without TLS is made. Kafka's client takes the first four bytes of any answer for a
/// length, and has no setting that bounds it (KAFKA-4090): a TLS alert or `HTTP` has it ask for hundreds of megabytes,
/// and the program ends for lack of memory.
public final class PlainPortCheck {

    private static final int PATIENCE_MILLIS = 2_000;
    /// The list of a broker's versions has less than a kilobyte.
    private static final int MOST_BYTES = 1 << 20;
    /// The first byte of a TLS record that is an alert (RFC 8446, section 5.1).
    private static final int TLS_ALERT = 21;

    private static final short API_VERSIONS = 18;
    private static final int REQUEST_BYTES = 10;

    private PlainPortCheck() {}

    /// One line when the first of the bootstrap servers to answer is no broker in plain text, within two seconds. Empty
    /// with TLS, and when none answers: Kafka may come later. `prefix` stands before Kafka's names in the file.
    public static Optional<String> problem(BusAddress bus, String prefix) {
        if (bus.security().isEncrypted()) {
            return Optional.empty();
        }
        return firstLength(bus)
                .filter(length -> length < 0 || length > MOST_BYTES)
                .map(length -> length >>> 24 == TLS_ALERT
                        ? asksForTls(prefix)
                        : "what answers at this port is no Kafka broker");
    }

    static String asksForTls(String prefix) {
        return "the port asks for TLS: set " + prefix + "security.protocol to SSL or SASL_SSL";
    }

    /// All at once: one that stands still must not keep a restarted agent from its lease.
    private static Optional<Integer> firstLength(BusAddress bus) {
        List<Callable<Integer>> questions = Stream.of(bus.bootstrapServers().split(",", -1))
                .<Callable<Integer>>map(place -> () -> lengthAt(place))
                .toList();
        ExecutorService askers = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().daemon().name("port check").factory());
        try {
            return Optional.of(askers.invokeAny(questions, PATIENCE_MILLIS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            askers.shutdown();
        }
    }

    /// Asks for ApiVersions in version 0, which every broker answers before any login.
    private static int lengthAt(String place) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(Integer.BYTES + REQUEST_BYTES)
                .putInt(REQUEST_BYTES)
                .putShort(API_VERSIONS);
        try (Socket socket = new Socket()) {
            socket.connect(BusCheck.addressOf(place), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            // the rest is zero: version, correlation id, and the length of the client's name
            socket.getOutputStream().write(request.array());
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }
}
