package io.pgbaton.fleet.kafka;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.kafka.broker.EmbeddedBroker;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;

/// The entry point of a broker's JVM. Formats new storage, and then runs the broker until it is stopped.
final class BrokerMain {

    /// All brokers of a cluster must use the same ID. Clusters on one machine differ only in their ports.
    private static final String CLUSTER_ID = "pgbatonLocalFleet00001";

    private static final Duration KEYSTORE_TIMEOUT = Duration.ofSeconds(60);

    /// The kernel accepts only one change of a session's priority every 100 ms.
    private static final Duration PRIORITY_TIMEOUT = Duration.ofSeconds(5);

    /// The file that is created when the broker has started.
    static final String READY = "ready";

    /// The optional last argument. It makes the broker exit when standard input closes, which happens whenever the
    /// parent exits.
    static final String WITH_PARENT = "--with-parent";

    private BrokerMain() {}

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        boolean withParent = arguments.length > 1 && arguments[1].equals(WITH_PARENT);
        if (withParent) {
            Thread.ofPlatform().daemon().name("parent-watch").start(BrokerMain::haltWithParent);
        }
        Properties properties = new Properties();
        try (InputStream file = Files.newInputStream(directory.resolve("server.properties"))) {
            properties.load(file);
        }
        EmbeddedBroker server = new EmbeddedBroker(properties, CLUSTER_ID);
        awaitKeystore(properties);
        server.start();
        Files.writeString(
                directory.resolve(READY), Long.toString(ProcessHandle.current().pid()));
        if (!withParent && !Deadline.in(PRIORITY_TIMEOUT).await(BrokerMain::raiseSessionPriority)) {
            System.err.println("Cannot raise the priority of this session; keeping the default");
        }
        server.awaitShutdown();
    }

    /// Gives this session the priority that the guards give theirs. All agents of a fleet share the broker's CPUs.
    /// When they reconnect with a higher priority, they starve the broker and prolong its outage. The startup keeps
    /// the normal priority, so that it does not delay the servers.
    private static boolean raiseSessionPriority() {
        try {
            Files.writeString(Path.of("/proc/self/autogroup"), "-15");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Waits for the keystore, which is generated concurrently with the startup of this JVM.
    private static void awaitKeystore(Properties properties) {
        String keystore = properties.getProperty("ssl.keystore.location");
        if (keystore != null && !Deadline.in(KEYSTORE_TIMEOUT).await(() -> new File(keystore).length() > 0)) {
            throw new FleetException("Keystore not found: " + keystore);
        }
    }

    private static void haltWithParent() {
        try {
            while (System.in.read() >= 0) {
                // Discard the input and wait for the end of the stream.
            }
        } catch (IOException e) {
            System.err.println("Failed to read standard input: " + e.getMessage());
        }
        Runtime.getRuntime().halt(0);
    }
}
