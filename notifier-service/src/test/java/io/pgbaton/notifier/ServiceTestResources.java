package io.pgbaton.notifier;

import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Provides the broker, database, receiver and subscriptions for Quarkus tests.
public class ServiceTestResources implements QuarkusTestResourceLifecycleManager {

    private Optional<PostgresServer> postgres = Optional.empty();
    private Optional<ReceivingHook> hook = Optional.empty();

    @Override
    public Map<String, String> start() {
        KafkaBroker broker = KafkaBroker.shared();
        PostgresServer server = PostgresServer.running();
        ReceivingHook sink = new ReceivingHook();
        postgres = Optional.of(server);
        hook = Optional.of(sink);
        RunningNotifier.createTopics(broker.bootstrapServers());
        return Map.of(
                "pgbaton.bus", broker.bootstrapServers(),
                "pgbaton.notifier.subscriptions", subscriptions(sink).toString(),
                // a new group, so that no test receives the events of an earlier one
                "pgbaton.notifier.group", "service-test-" + UUID.randomUUID(),
                "pgbaton.notifier.look-back", "0s",
                "quarkus.datasource.jdbc.url", server.jdbcUrl());
    }

    private static Path subscriptions(ReceivingHook sink) {
        try {
            Path directory = Files.createTempDirectory("subscriptions");
            Files.writeString(directory.resolve("secret"), ReceivingHook.SECRET);
            return Files.writeString(directory.resolve("subscriptions.yaml"), """
                    subscriptions:
                      - name: all
                        match: {clusters: "service-test*"}
                        to: {webhook: "%s", name: sink, secret-file: secret, allow-private: true}
                    """.formatted(sink.url()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void stop() {
        hook.ifPresent(ReceivingHook::close);
        postgres.ifPresent(PostgresServer::close);
    }
}
