package io.pgbaton.kafka.broker;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import kafka.server.BrokerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.checkpoint.CleanShutdownFileHandler;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;

/// Keeps a crashed broker eligible as a leader.
///
/// Kafka assumes that a crash loses acknowledged records, and elects no crashed broker while another one might have
/// more. After all three brokers have lost power, every partition would wait for the last one. The control hosts flush
/// each decision before they acknowledge it, so that assumption does not hold for the records that matter.
///
/// This class therefore recovers the logs before the start, and marks them as shut down cleanly. The controller still
/// elects only a replica that was in sync.
final class CrashRecovery {

    private static final String EPOCH_FILE = "pgbaton-broker-epoch";
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Properties settings;
    private final Path directory;

    CrashRecovery(Properties settings) {
        this.settings = settings;
        this.directory = Path.of(settings.getProperty("log.dirs"));
    }

    /// The controller accepts the mark only with the epoch of the broker's last registration. A broker that stops
    /// before it has found a controller writes a mark without one.
    void beforeStart() throws Exception {
        CleanShutdownFileHandler mark = new CleanShutdownFileHandler(directory.toString());
        long epoch = recordedEpoch();
        if (epoch > mark.read().orElse(-1) && (mark.exists() || recoverLogs(mark))) {
            mark.write(epoch);
        }
    }

    private boolean recoverLogs(CleanShutdownFileHandler mark) throws Exception {
        Properties passive = new Properties();
        passive.putAll(settings);
        passive.setProperty("log.cleaner.enable", "false");
        LogDirFailureChannel failures = new LogDirFailureChannel(1);
        BrokerTopicStats statistics = new BrokerTopicStats();
        // The topics' settings are unknown here. The scheduler is never started, so no retention applies.
        LogManager logs = kafka.log.LogManager.apply(
                new KafkaConfig(passive, false),
                Set.of(),
                _ -> new Properties(),
                new KafkaScheduler(1),
                Time.SYSTEM,
                statistics,
                failures);
        logs.startup(Set.of());
        logs.shutdown();
        statistics.close();
        if (failures.hasOfflineLogDir(directory.toAbsolutePath().toString())) {
            mark.delete();
        }
        return mark.exists();
    }

    private long recordedEpoch() {
        try {
            return Long.parseLong(
                    Files.readString(directory.resolve(EPOCH_FILE)).strip());
        } catch (IOException | NumberFormatException _) {
            return -1;
        }
    }

    /// Records the epoch of each registration, which Kafka itself stores only at a clean shutdown.
    void watch(KafkaRaftServer server) throws ReflectiveOperationException {
        Field field = KafkaRaftServer.class.getDeclaredField("broker");
        field.setAccessible(true);
        if (((Option<?>) field.get(server)).getOrElse(() -> null) instanceof BrokerServer broker) {
            Thread.ofPlatform().daemon().name("broker-epoch").start(() -> recordEpochs(broker));
        }
    }

    private void recordEpochs(BrokerServer broker) {
        long recorded = recordedEpoch();
        while (!Thread.currentThread().isInterrupted()) {
            long epoch = broker.lifecycleManager() == null
                    ? -1
                    : broker.lifecycleManager().brokerEpoch();
            try {
                if (epoch >= 0 && epoch != recorded) {
                    Files.writeString(directory.resolve(EPOCH_FILE), epoch + "\n", CREATE, TRUNCATE_EXISTING, SYNC);
                    Utils.flushDir(directory);
                    recorded = epoch;
                }
            } catch (IOException _) {
                // Kafka reports a failed disk. Until the next attempt succeeds, its own rule for a crash applies.
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
