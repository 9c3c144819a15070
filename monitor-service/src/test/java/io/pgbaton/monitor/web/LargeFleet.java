package io.pgbaton.monitor.web;

import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.monitor.api.SharedKafkaAndHistory;
import io.pgbaton.monitor.fixture.FailoverGroup;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Provides a dedicated broker, so that a large fleet does not affect other tests. The history database is down.
public final class LargeFleet implements QuarkusTestResourceLifecycleManager {

    private static final String BOOTSTRAP_SERVERS = "pgbaton.test.large.bus";

    private @Nullable KafkaBroker broker;
    private @Nullable Path directory;

    @Override
    public Map<String, String> start() {
        SharedKafkaAndHistory.history().stop(StopMode.IMMEDIATE);
        directory = TestDirectories.temporary("large-fleet");
        broker = KafkaBroker.startIn(directory);
        KafkaTopics.createAll(broker, 6);
        FailoverGroup.join(broker.bootstrapServers());
        System.setProperty(BOOTSTRAP_SERVERS, broker.bootstrapServers());
        return Map.of("pgbaton.bus", broker.bootstrapServers(), "quarkus.http.test-port", "0");
    }

    static String bootstrapServers() {
        return System.getProperty(BOOTSTRAP_SERVERS);
    }

    /// Runs after the resources that configure the shared broker, to override their setting.
    @Override
    public int order() {
        return 1;
    }

    @Override
    public void stop() {
        if (broker != null && directory != null) {
            broker.close();
            TestDirectories.delete(directory);
        }
    }
}
