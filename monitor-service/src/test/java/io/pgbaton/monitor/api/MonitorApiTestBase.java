package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.http.TestHTTPResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Sends requests and records to a monitor without authentication. Tests share the monitor, so each one uses its own
/// cluster names.
@SuppressWarnings("NullAway.Init")
abstract class MonitorApiTestBase {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TestHTTPResource("/")
    URI baseUri;

    TestPublisher publisher;
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void connect() {
        // The injected address is the listen address, which may be a wildcard.
        baseUri = URI.create("http://127.0.0.1:" + baseUri.getPort() + "/");
        publisher = new TestPublisher(SharedKafkaAndHistory.bootstrapServers());
        await().atMost(TIMEOUT).until(() -> get("/q/health/ready").statusCode() == 200);
    }

    @AfterEach
    void disconnect() {
        publisher.close();
    }

    HttpResponse<String> get(String path, String... headers) {
        return request("GET", path, "", headers);
    }

    HttpResponse<String> request(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(baseUri.resolve(path))
                .timeout(TIMEOUT)
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body));
        return send(headers.length == 0 ? request : request.headers(headers), HttpResponse.BodyHandlers.ofString());
    }

    <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        try {
            return client.send(request.build(), body);
        } catch (IOException e) {
            throw new AssertionError("Request failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    static JsonNode json(String text) {
        return JsonCodec.read(text.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                        instanceof JsonCodec.Known<JsonNode>(JsonNode value)
                ? value
                : JsonCodec.mapper().createObjectNode();
    }

    /// Collects the lines of a stream until the returned thread is interrupted. `last` is an event ID or empty.
    Thread read(String path, String last, List<String> lines) {
        HttpRequest.Builder request = HttpRequest.newBuilder(baseUri.resolve(path));
        if (!last.isEmpty()) {
            request.header("Last-Event-ID", last);
        }
        return Thread.ofVirtual().start(() -> {
            try {
                client.send(request.build(), HttpResponse.BodyHandlers.ofLines())
                        .body()
                        .forEach(lines::add);
            } catch (IOException | UncheckedIOException e) {
                lines.add("ended: " + e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void publishSteadyCluster(String cluster) {
        publisher.publish(Views.steady(cluster, 1, 2));
        publisher.publish(Node.of(cluster, 1).described());
        sendHeartbeats(cluster);
    }

    void sendHeartbeats(String cluster) {
        long sequence = TestPublisher.nextSequence();
        publisher.publish(Node.of(cluster, 1).primary(sequence, 9_000));
        publisher.publish(Node.of(cluster, 2).standby(sequence, 1, 8_000, 7_000));
        publisher.flush();
    }

    void awaitHealth(String cluster, String health) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            sendHeartbeats(cluster);
            assertThat(get("/api/v1/clusters/" + cluster).body()).contains("\"health\":\"" + health + "\"");
        });
    }

    String queryHistory(String sql) {
        return SharedKafkaAndHistory.history().query(sql);
    }
}
