package io.pgbaton.agent.warmup;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import java.lang.management.ManagementFactory;

/// Loads what the first heartbeat needs on another thread while the main thread reads the configuration and keys. A
/// restarted agent has only the rest of its lease to start up (rule V2).
public final class StartupWarmUp {

    private StartupWarmUp() {}

    /// Starts the warm-up in the background.
    public static void start() {
        Thread.ofPlatform().daemon().name("warm-up").start(() -> {
            JsonCodec.prepareReading(ClusterView.class);
            JsonCodec.prepareWriting(Heartbeat.class);
            // Every Kafka client registers with the MBean server, whatever its settings.
            ManagementFactory.getPlatformMBeanServer();
        });
    }
}
