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

/// A pgbaton service over real HTTP: it answers each path with the records it was given, the last one again and
/// again.
final class RecordedService implements AutoCloseable {

    private final String scheme;
    private final HttpServer server;
    private final Map<String, Deque<Answer>> answers = new HashMap<>();
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final List<String> certificates = Collections.synchronizedList(new ArrayList<>());
    private final List<String> logins = Collections.synchronizedList(new ArrayList<>());

    private final List<String> warnings = Collections.synchronizedList(new ArrayList<>());

    /// `next` is where a list goes on; empty: nowhere.
    private record Answer(int status, Object record, String next) {

        Answer(int status, Object record) {
            this(status, record, "");
        }
    }

    RecordedService() {
        this("http", HttpServer::create);
    }

    /// With TLS, which asks callers for their certificate.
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

    /// A page of a list that goes on.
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

    /// Said with each answer.
    RecordedService warning(String line) {
        warnings.add(line);
        return this;
    }

    RecordedService refusing(String path, int status, String error) {
        queue(path, new Answer(status, Map.of("error", error)));
        return this;
    }

    /// Runs a command about `orders` against this service, which says at once how its request stands.
    Run ask(RequestStatus.State state, String... command) {
        answering(
                "/api/v1/clusters/orders/requests",
                new RequestStatus(
                        new RequestId("r-1"), Fleet.ORDERS, state, List.of(new RequestStatus.Step(Fleet.NOON, "so"))));
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of("--cluster", "orders", "--failover-url", url(), "--wait", "0"));
        return Run.of(all.toArray(String[]::new));
    }

    /// `GET /path?query`, or `POST /path body`.
    List<String> asked() {
        return List.copyOf(asked);
    }

    /// What each request said of who sends it; empty for one that said nothing.
    List<String> logins() {
        return List.copyOf(logins);
    }

    /// Whose certificates were shown; empty for none.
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
        return first == null ? new Answer(404, Map.of("error", "nothing at " + path)) : first;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
