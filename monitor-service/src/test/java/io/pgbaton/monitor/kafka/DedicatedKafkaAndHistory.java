package io.pgbaton.monitor.kafka;

import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.nio.file.Path;
import java.util.Map;

/// Provides a broker without topics and a history database, both of which a test may restart. All timeouts are a
/// few seconds.
public final class DedicatedKafkaAndHistory implements QuarkusTestResourceLifecycleManager {

    private static final String PREFIX = "pgbaton.test.own.";
    private static final String HISTORY_CHANNEL = "mp.messaging.incoming.history-heartbeats.";

    @Override
    public Map<String, String> start() {
        System.setProperty(PREFIX + "bus", TestDirectories.temporary("own-bus").toString());
        System.setProperty(PREFIX + "port", Integer.toString(FreePort.next()));
        System.setProperty(PREFIX + "controller", Integer.toString(FreePort.next()));
        KafkaBroker broker = new KafkaBroker(settings());
        broker.start();
        System.setProperty(PREFIX + "pid", Long.toString(broker.pid()));
        Path directory = TestDirectories.temporary("own-history");
        PostgresServer history = PostgresServer.in(directory);
        history.initdb();
        history.start();
        System.setProperty(PREFIX + "history", directory.toString());
        System.setProperty(PREFIX + "historyPort", Integer.toString(history.port()));
        return Map.of(
                "pgbaton.bus",
                broker.bootstrapServers(),
                "quarkus.datasource.jdbc.url",
                history.jdbcUrl(),
                "quarkus.datasource.username",
                "postgres",
                "quarkus.datasource.jdbc.acquisition-timeout",
                "1s",
                "quarkus.datasource.jdbc.additional-jdbc-properties.socketTimeout",
                "3",
                "quarkus.http.test-port",
                "0",
                HISTORY_CHANNEL + "max.poll.interval.ms",
                "5000",
                HISTORY_CHANNEL + "session.timeout.ms",
                "6000",
                HISTORY_CHANNEL + "heartbeat.interval.ms",
                "1000",
                HISTORY_CHANNEL + "request.timeout.ms",
                "2000");
    }

    private static BrokerSettings settings() {
        return BrokerSettings.single(
                Path.of(System.getProperty(PREFIX + "bus")),
                Integer.getInteger(PREFIX + "port"),
                Integer.getInteger(PREFIX + "controller"));
    }

    /// Finds the broker through system properties, because Quarkus may load this class twice.
    static KafkaBroker broker() {
        return KafkaBroker.attached(Long.getLong(PREFIX + "pid"), settings());
    }

    /// Restarts the broker after it was killed.
    static void startBroker() {
        KafkaBroker broker = new KafkaBroker(settings());
        broker.start();
        System.setProperty(PREFIX + "pid", Long.toString(broker.pid()));
    }

    /// Kills the broker and starts it on the same ports without its data.
    static void restartBrokerEmpty() {
        broker().close();
        startBroker();
    }

    static PostgresServer history() {
        return PostgresServer.in(
                Path.of(System.getProperty(PREFIX + "history")), Integer.getInteger(PREFIX + "historyPort"));
    }

    /// Runs after the resources that configure the shared broker, to override their settings.
    @Override
    public int order() {
        return 1;
    }

    @Override
    public void stop() {
        broker().close();
        history().close();
    }
}
