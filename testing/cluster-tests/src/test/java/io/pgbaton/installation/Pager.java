package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A PagerDuty receiver on the loopback interface of `control`, subscribed to all events.
final class Pager implements AutoCloseable {

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final DebianHosts hosts;
    private final HttpServer server;

    Pager(DebianHosts hosts) {
        this.hosts = hosts;
        this.server = hosts.networkOf("control")
                .namespace()
                .call(() -> listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), requests));
        hosts.run("control", "printf %032d 1 >/etc/pgbaton/pager.key");
        subscribe(
                "{name: pager, to: {pagerduty: \"${file:pager.key}\", name: pager, allow-private: true, url: \"http://127.0.0.1:"
                        + server.getAddress().getPort() + "\"}}");
        hosts.eventually("control", "pgbaton notify test pagerduty:pager");
        assertThat(requests).isNotEmpty();
        requests.clear();
    }

    /// Returns the requests that would page someone.
    List<String> pages() {
        return requests.stream().filter(body -> body.contains("\"trigger\"")).toList();
    }

    @Override
    public void close() {
        server.stop(0);
        subscribe("");
    }

    private void subscribe(String subscription) {
        hosts.run("control", "echo 'subscriptions: [" + subscription + "]' >/etc/pgbaton/subscriptions.yaml");
    }

    static HttpServer listen(InetSocketAddress address, List<String> bodies) {
        try {
            HttpServer server = HttpServer.create(address, 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(202, -1);
                }
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
