package io.pgbaton.notifier.contract;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.HttpSender;
import io.pgbaton.notifier.httpclient.HttpTls;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Function;

/// A real HTTP server that validates requests against a receiver's API contract.
public final class ContractServer implements AutoCloseable {

    public static final Instant NOW = Instant.parse("2026-11-23T04:05:10Z");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpSender HTTP = new HttpSender(Duration.ofSeconds(10), Clock.fixed(NOW, ZoneOffset.UTC));

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    public ContractServer(Function<Request, Reply> contract) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> reply(exchange, contract));
        server.start();
    }

    public record Request(String method, String path, Headers headers, String body) {

        public JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (JsonProcessingException e) {
                return JSON.missingNode();
            }
        }

        public String header(String name) {
            return Optional.ofNullable(headers.getFirst(name)).orElse("");
        }

        /// Returns the violations of `shape` in the JSON body.
        public List<String> problems(JsonShape shape) {
            return header("content-type").startsWith("application/json")
                    ? shape.problems("body", json())
                    : List.of("content-type is " + header("content-type"));
        }
    }

    public record Reply(int status, String body) {

        /// Returns `success` if there are no problems, and otherwise an error that lists them.
        public static Reply unless(List<String> problems, int errorStatus, Reply success) {
            return problems.isEmpty() ? success : new Reply(errorStatus, String.join("; ", problems));
        }
    }

    private void reply(HttpExchange exchange, Function<Request, Reply> contract) throws IOException {
        Request request = new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                exchange.getRequestHeaders(),
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        requests.add(request);
        Reply reply = contract.apply(request);
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    public Request last() {
        return requests.getLast();
    }

    public HttpAddress address(String path) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        return new HttpAddress(url, HttpAddress.AddressPolicy.PRIVATE_TOO, HttpTls.DEFAULT);
    }

    /// Makes one delivery attempt at [#NOW], with a web UI URL configured.
    public static AttemptOutcome deliver(NotificationReceiver endpoint, ClusterEvent event)
            throws InterruptedException {
        DeliveryTransport transport = new DeliveryTransport(
                Duration.ofSeconds(10),
                Clock.fixed(NOW, ZoneOffset.UTC),
                new DeliveryTransport.Clients(HTTP, (_, _) -> new AttemptOutcome.Refused("Kafka is not used")),
                Optional.empty(),
                Optional.of(URI.create("https://pgbaton.example.com/")));
        return endpoint.deliver(Events.delivery(event, "all", endpoint.target()), transport);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
