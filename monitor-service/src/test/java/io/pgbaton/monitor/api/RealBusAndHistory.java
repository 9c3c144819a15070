package io.pgbaton.monitor.api;

import com.sun.net.httpserver.HttpServer;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Folders;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/// Provides a running broker and a stopped history database, because the service must start without the database.
public final class RealBusAndHistory implements QuarkusTestResourceLifecycleManager {

    private static final String FOLDER = "pgbaton.test.history.folder";
    private static final String PORT = "pgbaton.test.history.port";
    private static final String BUS = "pgbaton.test.bus";

    @Override
    public Map<String, String> start() {
        KafkaBroker broker = KafkaBroker.shared();
        KafkaTopics.createAll(broker, 6);
        Path folder = Folders.temporary("history");
        PostgresServer history = PostgresServer.in(folder);
        history.initdb();
        System.setProperty(FOLDER, folder.toString());
        System.setProperty(PORT, Integer.toString(history.port()));
        System.setProperty(BUS, broker.bootstrapServers());
        return Map.of(
                "pgbaton.bus",
                broker.bootstrapServers(),
                "quarkus.datasource.jdbc.url",
                history.jdbcUrl(),
                "quarkus.datasource.username",
                "postgres",
                "pgbaton.failover.url",
                "http://127.0.0.1:1," + otherService(),
                "quarkus.http.test-port",
                "0");
    }

    /// Starts a substitute for the failover service that echoes each request and its Authorization header.
    private static String otherService() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                String login = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
                byte[] answer = "%s %s %s %s"
                        .formatted(
                                exchange.getRequestMethod(),
                                exchange.getRequestURI(),
                                login,
                                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(exchange.getRequestMethod().equals("POST") ? 202 : 200, answer.length);
                exchange.getResponseBody().write(answer);
                exchange.close();
            });
            server.start();
            return "http://127.0.0.1:" + server.getAddress().getPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Finds the server through system properties, because Quarkus may load this class twice.
    static PostgresServer history() {
        return PostgresServer.in(Path.of(System.getProperty(FOLDER)), Integer.getInteger(PORT));
    }

    static String bus() {
        return System.getProperty(BUS);
    }

    @Override
    public void stop() {
        history().close();
    }
}
