package io.pgbaton.fleet.kafka;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A real KRaft broker in a separate JVM, so that it can be killed, frozen and restarted with the same directory
/// and port, and so that its libraries and static state are isolated from tests. It always exits with its parent
/// process.
public final class KafkaBroker implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);
    private static final String SHARED = "io.pgbaton.fleet.kafka.shared";

    private final BrokerSettings settings;
    private Optional<ProcessHandle> process = Optional.empty();

    public KafkaBroker(BrokerSettings settings) {
        this.settings = settings;
    }

    /// Starts a new broker in `directory` on free ports.
    public static KafkaBroker startIn(Path directory) {
        KafkaBroker broker = new KafkaBroker(BrokerSettings.single(directory, FreePort.next(), FreePort.next()));
        broker.start();
        return broker;
    }

    /// Returns the shared broker of this JVM, which is started on first use and removed at exit. It is tracked in a
    /// system property instead of a static field, because a test framework may load this class more than once.
    public static KafkaBroker shared() {
        synchronized (System.getProperties()) {
            String known = System.getProperty(SHARED);
            if (known != null) {
                String[] parts = known.split(" ", 4);
                return attached(
                        Long.parseLong(parts[0]),
                        BrokerSettings.single(
                                Path.of(parts[3]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2])));
            }
            KafkaBroker broker = startIn(TestDirectories.temporary("kafka"));
            BrokerSettings.Address address = broker.settings.self();
            System.setProperty(
                    SHARED,
                    broker.pid() + " " + address.port() + " " + address.controllerPort() + " "
                            + broker.settings.directory());
            Runtime.getRuntime().addShutdownHook(new Thread(broker::close, "shared-broker-end"));
            return broker;
        }
    }

    /// Attaches to a broker that this or another process started with these settings.
    public static KafkaBroker attached(long pid, BrokerSettings settings) {
        KafkaBroker broker = new KafkaBroker(settings);
        broker.process = ProcessHandle.of(pid);
        return broker;
    }

    /// Starts or restarts the broker, and waits until it is ready.
    public void start() {
        if (isRunning()) {
            return;
        }
        Path directory = TestDirectories.create(settings.directory());
        Path log = directory.resolve("broker.log");
        List<String> command = new BrokerLaunch(settings).prepare(BrokerLaunch.Lifetime.WITH_ITS_PARENT);
        try {
            process = Optional.of(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start()
                    .toHandle());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start a broker in " + directory, e);
        }
        boolean settled = Deadline.in(START_TIMEOUT).await(() -> BrokerLaunch.isReady(directory) || !isRunning());
        if (!settled || !isRunning()) {
            kill();
            throw new FleetException(
                    "The Kafka broker in " + directory + " failed to start:\n" + TestDirectories.lastLinesOf(log, 15));
        }
    }

    public String bootstrapServers() {
        return "127.0.0.1:" + port();
    }

    public int port() {
        return settings.self().port();
    }

    public long pid() {
        return process.map(ProcessHandle::pid)
                .orElseThrow(
                        () -> new FleetException("The Kafka broker in " + settings.directory() + " is not running"));
    }

    public boolean isRunning() {
        return process.filter(ProcessHandle::isAlive).isPresent();
    }

    /// Sends SIGKILL, so the broker flushes nothing and does not notify its clients.
    public void kill() {
        process.ifPresent(handle -> {
            handle.destroyForcibly();
            awaitExit(handle);
        });
    }

    /// Shuts the broker down cleanly.
    public void stop() {
        process.ifPresent(handle -> {
            handle.destroy();
            awaitExit(handle);
        });
    }

    /// Sends SIGSTOP. Connections stay open but get no response.
    public void pause() {
        Signal.STOP.sendTo(pid());
    }

    public void resume() {
        Signal.CONT.sendTo(pid());
    }

    /// Kills the broker and deletes its directory.
    @Override
    public void close() {
        kill();
        TestDirectories.delete(settings.directory());
    }

    private void awaitExit(ProcessHandle handle) {
        if (!Deadline.in(EXIT_TIMEOUT).await(() -> !handle.isAlive())) {
            throw new FleetException("The Kafka broker with PID " + handle.pid() + " did not exit");
        }
    }
}
