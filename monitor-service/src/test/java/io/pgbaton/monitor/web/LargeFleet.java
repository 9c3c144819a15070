package io.pgbaton.monitor.web;

import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.process.Folders;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Provides a dedicated broker, so that a large fleet does not affect other tests. There is no history database.
public final class LargeFleet implements QuarkusTestResourceLifecycleManager {

    private static final String BUS = "pgbaton.test.large.bus";

    private @Nullable KafkaBroker broker;
    private @Nullable Path folder;

    @Override
    public Map<String, String> start() {
        folder = Folders.temporary("large-fleet");
        broker = KafkaBroker.startIn(folder);
        KafkaTopics.createAll(broker, 6);
        System.setProperty(BUS, broker.bootstrapServers());
        return Map.of("pgbaton.bus", broker.bootstrapServers(), "quarkus.http.test-port", "0");
    }

    static String bus() {
        return System.getProperty(BUS);
    }

    /// Runs after the resources that configure the shared broker, to override their setting.
    @Override
    public int order() {
        return 1;
    }

    @Override
    public void stop() {
        if (broker != null && folder != null) {
            broker.close();
            Folders.delete(folder);
        }
    }
}
