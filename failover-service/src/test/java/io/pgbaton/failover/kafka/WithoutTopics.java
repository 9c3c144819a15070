package io.pgbaton.failover.kafka;

import io.pgbaton.fleet.kafka.KafkaBroker;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Deletes the topics of the shared broker before and after each test, for tests that count records or need another
/// partition count.
final class WithoutTopics implements BeforeEachCallback, AfterEachCallback {

    @Override
    public void beforeEach(ExtensionContext context) throws ExecutionException, InterruptedException {
        deleteTopics(KafkaBroker.shared());
    }

    @Override
    public void afterEach(ExtensionContext context) throws ExecutionException, InterruptedException {
        deleteTopics(KafkaBroker.shared());
    }

    static void deleteTopics(KafkaBroker broker) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.deleteTopics(admin.listTopics().names().get()).all().get();
            KafkaProbe.until(() -> admin.listTopics().names().get().isEmpty());
        }
    }
}
