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
final class RecordedService implements AutoCloseable {

    private final String scheme;
    private final HttpServer server;
    private final Map<String, Deque<Answer>> answers = new HashMap<>();
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final List<String> certificates = Collections.synchronizedList(new ArrayList<>());
    private final List<String> logins = Collections.synchronizedList(new ArrayList<>());

    private final List<String> warnings = Collections.synchronizedList(new ArrayList<>());

    /// `next` is the path of the next page, or empty if there is none.
    private record Answer(int status, Object record, String next) {

        Answer(int status, Object record) {
            this(status, record, "");
        }
    }

    RecordedService() {
        this("http", HttpServer::create);
    }

    /// Creates a stub that uses TLS and requests a client certificate.
    static RecordedService secure(SSLContext tls) {
        return new RecordedService("https", (address, backlog) -> {
            HttpsServer made = HttpsServer.create(address, backlog);
            made.setHttpsConfigurator(new HttpsConfigurator(tls) {
                @Override
                public void configure(HttpsParameters parameters) {
                    SSLParameters wanted = tls.getDefaultSSLParameters();
                    wanted.setWantClientAuth(true);
                    parameters.setSSLParameters(wanted);
                }
            });
            return made;
        });
    }

    private interface Maker {
        HttpServer make(InetSocketAddress address, int backlog) throws IOException;
    }

    private RecordedService(String scheme, Maker maker) {
        this.scheme = scheme;
        try {
            server = maker.make(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
    }

    /// Queues one page of a list, with a link to the next page.
    RecordedService paging(String path, Object rows, String next) {
        queue(path, new Answer(200, rows, next));
        return this;
    }

    String url() {
        return scheme + "://127.0.0.1:" + server.getAddress().getPort();
    }

    RecordedService answering(String path, Object... records) {
        for (Object record : records) {
            queue(path, new Answer(200, record));
        }
        return this;
    }

    /// Adds a warning header to every response.
    RecordedService warning(String line) {
        warnings.add(line);
        return this;
    }

    RecordedService refusing(String path, int status, String error) {
        queue(path, new Answer(status, Map.of("error", error)));
        return this;
    }

    /// Runs a command for the cluster `orders` against this stub, which immediately reports the request in `state`.
    Run ask(RequestStatus.State state, String... command) {
        answering(
                "/api/v1/clusters/orders/requests",
                new RequestStatus(
                        new RequestId("r-1"), Fleet.ORDERS, state, List.of(new RequestStatus.Step(Fleet.NOON, "some reason"))));
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of("--cluster", "orders", "--failover-url", url(), "--wait", "0"));
        return Run.of(all.toArray(String[]::new));
    }

    /// Returns the received requests as `GET /path?query` or `POST /path body`.
    List<String> asked() {
        return List.copyOf(asked);
    }

    /// Returns the `Authorization` header of each request, or an empty string if it had none.
    List<String> logins() {
        return List.copyOf(logins);
    }

    /// Returns the client certificate subject of each request, or an empty string if it had none.
    List<String> certificates() {
        return List.copyOf(certificates);
    }

    private static String nameIn(HttpsExchange exchange) {
        try {
            return exchange.getSSLSession().getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException e) {
            return "";
        }
    }

    private synchronized void queue(String path, Answer answer) {
        answers.computeIfAbsent(path, one -> new ArrayDeque<>()).add(answer);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        asked.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body).strip());
        if (exchange instanceof HttpsExchange secure) {
            certificates.add(nameIn(secure));
        }
        logins.add(Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), ""));
        Answer answer = next(exchange.getRequestURI().getPath());
        byte[] json = JsonCodec.write(answer.record());
        if (!answer.next().isEmpty()) {
            exchange.getResponseHeaders().add("Link", "<" + answer.next() + ">; rel=\"next\"");
        }
        warnings.forEach(line -> exchange.getResponseHeaders().add("pgbaton-warning", line));
        exchange.sendResponseHeaders(answer.status(), json.length);
        exchange.getResponseBody().write(json);
        exchange.close();
    }

    private synchronized Answer next(String path) {
        Deque<Answer> queue = answers.getOrDefault(path, new ArrayDeque<>());
        Answer first = queue.size() > 1 ? queue.poll() : queue.peek();
        return first == null ? new Answer(404, Map.of("error", "no stub for " + path)) : first;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
