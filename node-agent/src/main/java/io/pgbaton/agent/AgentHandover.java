package io.pgbaton.agent;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.guard.Guard;
import io.pgbaton.agent.keeper.LeaseKeeper;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.state.LeaseRenewals;
import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.agent.state.RepairAttemptsFile;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.agent.warmup.FailoverWarmUp;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.AtomicFiles;
import io.pgbaton.kafka.RecordSigning;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes over from the running agent (rule D2). The new agent prepares everything it can, signals that it is ready,
/// and waits for the lock on the state directory. The lock becomes free when the old agent stops or dies. Until
/// then, the new agent only renews the lease (rule L12).
///
/// The name of its pid file shows the guard its progress: `agent.next`, then `agent.ready`, then `agent.pid`.
final class AgentHandover {

    private static final Logger LOG = LoggerFactory.getLogger(AgentHandover.class);
    /// Applies first to connecting to Kafka, then to the lock. Shorter than the guard's timeout, so that the agent
    /// can report the cause.
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(40);

    /// How long the new agent renews the lease separately after the takeover, while it and its keeper start.
    private static final Duration OVERLAP = Duration.ofSeconds(20);

    private static final long POLL_MILLIS = 5;
    private static final List<String> STATE_FILES = List.of("standing", "lease", "view", "lineage");

    private final PreparedAgent prepared;
    private final Path state;
    private final ProcUptime clock = new ProcUptime();
    private long deadline = System.nanoTime() + HANDOVER_TIMEOUT.toNanos();
    private final LeaseKeeper keeper;
    private volatile long renewsUntil = System.nanoTime() + 3 * HANDOVER_TIMEOUT.toNanos();
    private boolean ready;

    AgentHandover(PreparedAgent prepared) {
        this.prepared = prepared;
        this.state = prepared.config().local().stateDirectory();
        this.keeper = new LeaseKeeper(
                prepared.config(),
                prepared.config().local().credentials().map(FleetTls::new),
                LeaseRenewals.Renewer.SUCCESSOR);
    }

    StateDirectory takeOver() {
        requirePorts();
        requireMatchingPrograms();
        FailoverWarmUp.run(prepared.config().timing().leaseRules());
        prepared.config().network().kafka().records().ifPresent(RecordSigning::warmUp);
        warmUp();
        Thread.ofPlatform()
                .daemon()
                .name("handover")
                .start(() -> keeper.runWhile(() -> System.nanoTime() - renewsUntil < 0));
        StateDirectory held =
                StateDirectory.acquire(state, "node " + prepared.config().node().id(), this::keepWaiting);
        renewsUntil = System.nanoTime() + OVERLAP.toNanos();
        if (!tryRename("agent.ready", "agent.pid")) {
            tryRename("agent.next", "agent.pid");
        }
        resumeCloning();
        LOG.info("Took over from the previous agent");
        return held;
    }

    /// Starts a throwaway agent on a copy of the state files. With no classes loaded, startup on a busy host takes
    /// longer than a lease.
    private void warmUp() {
        try {
            Path directory = Files.createTempDirectory("pgbaton-agent");
            try {
                for (String name : STATE_FILES) {
                    if (Files.exists(state.resolve(name))) {
                        Files.copy(state.resolve(name), directory.resolve(name));
                    }
                }
                PreparedAgent isolated = prepared.isolated(directory);
                try (StateDirectory scratch = StateDirectory.acquire(directory, "a warm-up run")) {
                    new Agent(isolated, scratch, Clock.systemUTC()).warmUpStartup();
                }
            } finally {
                delete(directory);
            }
        } catch (IOException | AgentConfigException | StateFileException e) {
            LOG.info("Failed to warm up before the takeover: {}", e.toString());
        }
    }

    private static void delete(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }

    /// Programs of another major version could not restart the running server. With a stopped server, they are
    /// accepted for an upgrade.
    private void requireMatchingPrograms() {
        Optional<Path> binaries = prepared.config().server().binaries();
        Optional<Integer> running = new ServerProcesses(prepared.directory())
                .postmaster()
                .flatMap(_ -> prepared.directory().majorVersion());
        if (binaries.isPresent() && running.isPresent() && prepared.programs().majorVersion() != running.get()) {
            throw new AgentConfigException("pg_bindir '" + binaries.get() + "' does not contain PostgreSQL "
                    + running.get() + ", which the server is running");
        }
    }

    /// Allows the next base backup immediately, because the new configuration may have fixed the cause.
    private void resumeCloning() {
        RepairAttemptsFile file = new RepairAttemptsFile(state);
        RepairAttemptsFile.Entry stored = file.read();
        try {
            if (stored.last().isPresent()) {
                file.write(new RepairAttemptsFile.Entry(stored.tried(), Optional.empty()));
            }
        } catch (IOException e) {
            LOG.warn("Failed to reset the delay before the next base backup: {}", e.toString());
        }
    }

    /// Checks newly configured ports up front. Otherwise a conflict would only show after the old agent has
    /// stopped.
    private void requirePorts() {
        List<String> held = StateDirectory.portsOfHolder(state);
        if (!held.isEmpty()) {
            AgentConfig.Local local = prepared.config().local();
            requirePort("http_listen", local.http(), held);
            requirePort("peer_listen", local.peers(), held);
        }
    }

    private static void requirePort(String setting, AgentConfig.Listen address, List<String> held) {
        // The old agent has its ports, so only the host can be checked for those.
        int port = held.contains(Integer.toString(address.port())) ? 0 : address.port();
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(address.host(), port));
        } catch (IOException e) {
            throw new AgentConfigException("cannot listen on " + setting + " '" + address + "': " + e.getMessage());
        }
    }

    /// Polled while the old agent holds the lock. The old agent is stopped only when this one has renewed the
    /// lease.
    private boolean keepWaiting() {
        boolean awaitsGrants = !ready && awaitsGrants();
        if (ready || awaitsGrants) {
            Pause.millis(POLL_MILLIS);
        } else if (prepared.producer().prepare(Topic.HEARTBEATS) || isLeaseHeldWithoutKafka()) {
            ready = true;
            deadline = System.nanoTime() + HANDOVER_TIMEOUT.toNanos();
            LOG.info("Ready to take over from the running agent");
            tryRename("agent.next", "agent.ready");
            prepared.guard().ifPresent(Guard::wake);
        }
        if (!ready && System.nanoTime() - deadline >= 0) {
            throw new StateFileException(
                    awaitsGrants
                            ? "the standbys grant the lease to the running agent, but not to this one: check credentials and cluster_secret"
                            : "cannot reach Kafka at "
                                    + prepared.config().network().kafka().bootstrapServers()
                                    + ": check the bus setting and the network");
        }
        return System.nanoTime() - deadline < 0;
    }

    /// If the old agent has no peer route either, the connection to Kafka must suffice.
    private boolean awaitsGrants() {
        return !keeper.hasRenewed()
                && new LeaseRenewals(state)
                        .ofAgent()
                        .filter(lease -> lease.peer() > clock.ceiling())
                        .isPresent();
    }

    /// Whether the old agent cannot reach Kafka either, so that the lease loses nothing with this one.
    private boolean isLeaseHeldWithoutKafka() {
        return keeper.hasRenewed()
                && new LeaseRenewals(state)
                        .ofAgent()
                        .filter(lease -> lease.bus() < clock.floor())
                        .isPresent();
    }

    /// Returns false if no guard started this agent, or if the guard has already renamed the file.
    private boolean tryRename(String from, String to) {
        try {
            AtomicFiles.move(state.resolve(from), state.resolve(to));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
