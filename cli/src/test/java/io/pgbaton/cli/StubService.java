package io.pgbaton.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.RequestStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;

/// A stub pgbaton service over HTTP. It returns the queued responses for each path in order, and repeats the last
/// one.
final class StubService implements AutoCloseable {
    static {
        // Nagle's algorithm would delay each response by 40 ms.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final String scheme;
    private final HttpServer server;
    private final Map<String, Deque<Response>> responses = new HashMap<>();
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final List<String> certificates = Collections.synchronizedList(new ArrayList<>());
    private final List<String> authorizationHeaders = Collections.synchronizedList(new ArrayList<>());

    private final List<String> warnings = Collections.synchronizedList(new ArrayList<>());

    /// `next` is the path of the next page, or empty if there is none.
    private record Response(int status, Object record, String next) {

        Response(int status, Object record) {
            this(status, record, "");
        }
    }

    StubService() {
        this("http", HttpServer::create);
    }

    /// Creates a stub that uses TLS and requests a client certificate.
    static StubService secure(SSLContext tls) {
        return new StubService("https", (address, backlog) -> {
            HttpsServer server = HttpsServer.create(address, backlog);
            server.setHttpsConfigurator(new HttpsConfigurator(tls) {
                @Override
                public void configure(HttpsParameters parameters) {
                    SSLParameters sslParameters = tls.getDefaultSSLParameters();
                    sslParameters.setWantClientAuth(true);
                    parameters.setSSLParameters(sslParameters);
                }
            });
            return server;
        });
    }

    private interface ServerFactory {
        HttpServer create(InetSocketAddress address, int backlog) throws IOException;
    }

    private StubService(String scheme, ServerFactory factory) {
        this.scheme = scheme;
        try {
            server = factory.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::response);
        server.start();
    }

    /// Queues one page of a list, with a link to the next page.
    StubService paging(String path, Object rows, String next) {
        queue(path, new Response(200, rows, next));
        return this;
    }

    String url() {
        return scheme + "://127.0.0.1:" + server.getAddress().getPort();
    }

    StubService returning(String path, Object... records) {
        for (Object record : records) {
            queue(path, new Response(200, record));
        }
        return this;
    }

    /// Adds a warning header to every response.
    StubService warning(String line) {
        warnings.add(line);
        return this;
    }

    StubService failing(String path, int status, String error) {
        queue(path, new Response(status, Map.of("error", error)));
        return this;
    }

    /// Runs a command for the cluster `orders` against this stub, which immediately reports the request in `state`.
    Run runRequest(RequestStatus.State state, String... command) {
        returning(
                "/api/v1/clusters/orders/requests",
                new RequestStatus(
                        new RequestId("r-1"),
                        ClusterFixtures.ORDERS,
                        state,
                        List.of(new RequestStatus.Step(ClusterFixtures.NOON, "some reason"))));
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of("--cluster", "orders", "--failover-url", url(), "--wait", "0"));
        return Run.of(all.toArray(String[]::new));
    }

    /// Returns the received requests as `GET /path?query` or `POST /path body`.
    List<String> requests() {
        return List.copyOf(requests);
    }

    /// Returns the `Authorization` header of each request, or an empty string if it had none.
    List<String> authorizationHeaders() {
        return List.copyOf(authorizationHeaders);
    }

    /// Returns the client certificate subject of each request, or an empty string if it had none.
    List<String> certificates() {
        return List.copyOf(certificates);
    }

    private static String peerName(HttpsExchange exchange) {
        try {
            return exchange.getSSLSession().getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException e) {
            return "";
        }
    }

    private synchronized void queue(String path, Response response) {
        responses.computeIfAbsent(path, one -> new ArrayDeque<>()).add(response);
    }

    private void response(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body).strip());
        if (exchange instanceof HttpsExchange secure) {
            certificates.add(peerName(secure));
        }
        authorizationHeaders.add(
                Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), ""));
        Response response = next(exchange.getRequestURI().getPath());
        byte[] json = JsonCodec.write(response.record());
        if (!response.next().isEmpty()) {
            exchange.getResponseHeaders().add("Link", "<" + response.next() + ">; rel=\"next\"");
        }
        warnings.forEach(line -> exchange.getResponseHeaders().add("pgbaton-warning", line));
        exchange.sendResponseHeaders(response.status(), json.length);
        exchange.getResponseBody().write(json);
        exchange.close();
    }

    private synchronized Response next(String path) {
        Deque<Response> queue = responses.getOrDefault(path, new ArrayDeque<>());
        Response first = queue.size() > 1 ? queue.poll() : queue.peek();
        return first == null ? new Response(404, Map.of("error", "no stub for " + path)) : first;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
