package io.pgbaton.kafka.broker;

import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.common.MetadataVersion;

/// An Apache Kafka broker and controller in KRaft mode, which stops with this JVM.
public final class EmbeddedBroker {

    /// Where a control host differs from Kafka's defaults, unless its `kafka.properties` has the setting.
    public static final Map<String, String> DEFAULTS = Map.ofEntries(
            // Moving leaders back to a returned broker would interrupt the heartbeats a second time.
            Map.entry("auto.leader.rebalance.enable", "false"),
            // A broker looks for the new controller only after a request to the lost one has timed out.
            Map.entry("controller.socket.timeout.ms", "10000"),
            // No failover is possible until a lost broker's partitions and a lost failover service's clusters have
            // moved. A false alarm only pauses Kafka, which the peer route covers (rule L2).
            Map.entry("broker.session.timeout.ms", "3000"),
            Map.entry("broker.heartbeat.interval.ms", "500"),
            Map.entry("group.min.session.timeout.ms", "3000"));

    /// An upgrade does not change the format of existing storage, so that the previous release can still read it. New
    /// storage gets the same format, and all installations behave alike.
    private static final MetadataVersion STORAGE_FORMAT = MetadataVersion.IBP_4_1_IV1;

    private final KafkaRaftServer server;

    /// Formats the storage if it is new. All brokers of a Kafka cluster must use the same `clusterId`.
    public EmbeddedBroker(Properties settings, String clusterId) throws Exception {
        String logs = settings.getProperty("log.dirs");
        new Formatter()
                .setPrintStream(System.out)
                .setNodeId(Integer.parseInt(settings.getProperty("node.id")))
                .setClusterId(clusterId)
                .setControllerListenerName(settings.getProperty("controller.listener.names"))
                .setMetadataLogDirectory(logs)
                .addDirectory(logs)
                .setReleaseVersion(STORAGE_FORMAT)
                .setHasDynamicQuorum(!settings.containsKey("controller.quorum.voters"))
                .setIgnoreFormatted(true)
                .run();
        CrashRecovery recovery = new CrashRecovery(settings);
        recovery.beforeStart();
        server = new KafkaRaftServer(new KafkaConfig(settings), Time.SYSTEM);
        recovery.watch(server);
        Runtime.getRuntime().addShutdownHook(new Thread(server::shutdown, "shutdown"));
    }

    /// Runs the broker of a `server.properties` file that also has `cluster.id`.
    public static void main(String[] arguments) {
        try {
            Properties settings = Utils.loadProps(arguments[0]);
            settings.putIfAbsent(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, WatchedStores.class.getName());
            DEFAULTS.forEach(settings::putIfAbsent);
            EmbeddedBroker broker = new EmbeddedBroker(
                    settings, Objects.requireNonNull(settings.getProperty("cluster.id"), "cluster.id is not set"));
            broker.start();
            broker.awaitShutdown();
        } catch (Exception e) {
            System.err.println("Failed to start Kafka with " + arguments[0] + ": " + e);
            // Kafka's remaining threads would keep the JVM alive.
            Runtime.getRuntime().halt(1);
        }
    }

    public void start() {
        server.startup();
    }

    public void awaitShutdown() {
        server.awaitShutdown();
    }
}
