package io.pgbaton.kafka;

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

/// Checks that a port is a plaintext Kafka listener before a client without TLS is created. The Kafka client treats
/// the first four bytes of any response as an unbounded length (KAFKA-4090), so a TLS alert or an HTTP response
/// makes it allocate hundreds of megabytes and run out of memory.
public final class PlaintextPortCheck {

    private static final int TIMEOUT_MILLIS = 2_000;
    /// An ApiVersions response is under one kilobyte.
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    /// The first byte of a TLS alert record (RFC 8446, section 5.1).
    private static final int TLS_ALERT = 21;

    private static final short API_VERSIONS = 18;
    private static final int REQUEST_BYTES = 10;

    private PlaintextPortCheck() {}

    /// Returns a one-line error if the first bootstrap server to respond within two seconds is not a plaintext
    /// broker. Returns empty if TLS is configured, or if no server responds, because Kafka may start later.
    /// `prefix` precedes Kafka's setting names in the configuration file.
    public static Optional<String> problem(KafkaEndpoint kafka, String prefix) {
        if (kafka.security().isEncrypted()) {
            return Optional.empty();
        }
        return firstLength(kafka)
                .filter(length -> length < 0 || length > MAX_RESPONSE_BYTES)
                .map(length -> length >>> 24 == TLS_ALERT
                        ? tlsRequiredMessage(prefix)
                        : "the service on this port is not a Kafka broker");
    }

    static String tlsRequiredMessage(String prefix) {
        return "the port requires TLS: set " + prefix + "security.protocol to SSL or SASL_SSL";
    }

    /// Probes all servers in parallel, so that a hung broker does not delay a restarted agent's lease.
    private static Optional<Integer> firstLength(KafkaEndpoint kafka) {
        List<Callable<Integer>> probes = Stream.of(kafka.bootstrapServers().split(",", -1))
                .<Callable<Integer>>map(server -> () -> lengthAt(server))
                .toList();
        ExecutorService executor = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().daemon().name("port check").factory());
        try {
            return Optional.of(executor.invokeAny(probes, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            executor.shutdown();
        }
    }

    /// Sends ApiVersions version 0, which every broker answers before authentication, and returns the response
    /// length.
    private static int lengthAt(String server) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(Integer.BYTES + REQUEST_BYTES)
                .putInt(REQUEST_BYTES)
                .putShort(API_VERSIONS);
        try (Socket socket = new Socket()) {
            socket.connect(KafkaConnectionCheck.addressOf(server), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            // the remaining fields are zero: version, correlation ID and client ID length
            socket.getOutputStream().write(request.array());
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }
}
