package io.pgbaton.agent.warmup;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import java.lang.management.ManagementFactory;

/// What the first heartbeat needs and no configuration changes, made ready on another processor while the main thread
/// reads settings and keys. An agent that was killed has what is left of its lease for all of it (V2).
public final class StartWarmUp {

    private StartWarmUp() {}

    /// Returns at once.
    public static void begin() {
        Thread.ofPlatform().daemon().name("warm-up").start(() -> {
            JsonCodec.prepareReading(ClusterView.class);
            JsonCodec.prepareWriting(Heartbeat.class);
            // every client of Kafka registers there, whatever its settings
            ManagementFactory.getPlatformMBeanServer();
        });
    }
}
