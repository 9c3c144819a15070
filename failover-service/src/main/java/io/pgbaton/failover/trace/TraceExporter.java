package io.pgbaton.failover.trace;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports each change of primary as a trace to an OpenTelemetry collector (OTLP over HTTP, in JSON). It never
/// blocks the decision thread. After three failed attempts, a trace is dropped and a warning is logged.
public final class TraceExporter implements Consumer<ClusterEvent>, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TraceExporter.class);
    private static final String PATH = "/v1/traces";
    private static final int QUEUE_CAPACITY = 10_000;
    private static final int BATCH_SIZE = 200;
    private static final int ATTEMPTS = 3;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

    private final Collector collector;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build();
    private final BlockingQueue<ChangeSpans> waiting = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final Thread thread;

    /// `endpoint` is the OTLP endpoint, `http://HOST:4318`. `headers` may contain credentials.
    public record Collector(URI endpoint, Map<String, String> headers) {

        /// Throws [IllegalArgumentException] if `endpoint` is not an HTTP or HTTPS URL.
        public static Collector of(String endpoint, Map<String, String> headers) {
            URI base = URI.create(endpoint.strip());
            if (base.getHost() == null || !("http".equals(base.getScheme()) || "https".equals(base.getScheme()))) {
                throw new IllegalArgumentException("\"" + endpoint + "\" is not a valid address: use http://HOST:4318");
            }
            return new Collector(base, headers);
        }

        private URI target() {
            String base = endpoint.toString().replaceFirst("/+$", "");
            return URI.create(base.endsWith(PATH) ? base : base + PATH);
        }

        @Override
        public String toString() {
            return endpoint.getHost() + ":" + endpoint.getPort();
        }
    }

    public TraceExporter(Collector collector) {
        this.collector = collector;
        this.thread = Thread.ofPlatform().daemon().name("pgbaton-traces").start(this::run);
    }

    /// Queues an event that completes a change of primary, and ignores all others.
    @Override
    public void accept(ClusterEvent event) {
        ChangeSpans.of(event).ifPresent(waiting::offer);
    }

    private void run() {
        try {
            while (true) {
                List<ChangeSpans> changes = new ArrayList<>(List.of(waiting.take()));
                waiting.drainTo(changes, BATCH_SIZE);
                send(changes);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(List<ChangeSpans> changes) throws InterruptedException {
        List<OtlpSpan> spans =
                changes.stream().flatMap(change -> change.spans().stream()).toList();
        HttpRequest.Builder request = HttpRequest.newBuilder(collector.target())
                .timeout(REQUEST_TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(JsonCodec.write(OtlpSpan.request(spans))));
        collector.headers().forEach(request::header);
        String failure = "";
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                int status = http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                        .statusCode();
                if (status < 300) {
                    return;
                }
                failure = "HTTP " + status;
            } catch (IOException e) {
                failure = e.toString();
            }
            Thread.sleep(Duration.ofSeconds(attempt));
        }
        LOG.warn(
                "Failed to export {} traces to the collector at {}, dropping them: {}",
                changes.size(),
                collector,
                failure);
    }

    /// Waits briefly for queued traces to be sent.
    @Override
    public void close() {
        try {
            long until = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
            while (!waiting.isEmpty() && System.nanoTime() < until) {
                Thread.sleep(20);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        thread.interrupt();
        http.close();
    }
}
