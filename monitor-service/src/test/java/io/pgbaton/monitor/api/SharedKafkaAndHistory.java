package io.pgbaton.monitor.api;

import com.sun.net.httpserver.HttpServer;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.monitor.fixture.FailoverGroup;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/// Provides the shared broker and a new history database to every test application.
public final class SharedKafkaAndHistory implements QuarkusTestResourceLifecycleManager {

    private static final String DIRECTORY = "pgbaton.test.history.folder";
    private static final String PORT = "pgbaton.test.history.port";
    private static final String BOOTSTRAP_SERVERS = "pgbaton.test.bus";

    @Override
    public Map<String, String> start() {
        KafkaBroker broker = KafkaBroker.shared();
        KafkaTopics.createAll(broker, 6);
        FailoverGroup.join(broker.bootstrapServers());
        Path directory = TestDirectories.temporary("history");
        PostgresServer history = PostgresServer.in(directory);
        history.initdb();
        history.start();
        System.setProperty(DIRECTORY, directory.toString());
        System.setProperty(PORT, Integer.toString(history.port()));
        System.setProperty(BOOTSTRAP_SERVERS, broker.bootstrapServers());
        return Map.of(
                "pgbaton.bus",
                broker.bootstrapServers(),
                "quarkus.datasource.jdbc.url",
                history.jdbcUrl(),
                "quarkus.datasource.username",
                "postgres",
                "pgbaton.failover.url",
                "http://" + FreePort.closedAddress() + "," + startEchoService(),
                "quarkus.http.test-port",
                "0");
    }

    /// Starts a substitute for the failover service that echoes each request and its Authorization header.
    private static String startEchoService() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                String authorization =
                        String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
                byte[] response = "%s %s %s %s"
                        .formatted(
                                exchange.getRequestMethod(),
                                exchange.getRequestURI(),
                                authorization,
                                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(exchange.getRequestMethod().equals("POST") ? 202 : 200, response.length);
                exchange.getResponseBody().write(response);
                exchange.close();
            });
            server.start();
            return "http://127.0.0.1:" + server.getAddress().getPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Finds the server through system properties, because Quarkus may load this class twice.
    public static PostgresServer history() {
        return PostgresServer.in(Path.of(System.getProperty(DIRECTORY)), Integer.getInteger(PORT));
    }

    static String bootstrapServers() {
        return System.getProperty(BOOTSTRAP_SERVERS);
    }

    @Override
    public void stop() {
        history().close();
    }
}
