package io.pgbaton.agent;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.ConfigProblem;
import io.pgbaton.agent.disk.StateDirectory;
import io.pgbaton.agent.disk.StateProblem;
import io.pgbaton.agent.guard.Guard;
import io.pgbaton.agent.warmup.FailoverWarmUp;
import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.SignedRecords;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An agent that takes over from the one that runs (rule D2). It makes everything ready that can be, says so, and waits
/// for the lock of the state directory: that is free when the other one was told to go, and also when it died. Until
/// then it changes nothing.
///
/// The file with its pid tells the guard how far it is: `agent.next`, then `agent.ready`, then `agent.pid`.
final class AgentHandover {

    private static final Logger LOG = LoggerFactory.getLogger(AgentHandover.class);
    /// First for Kafka, then for the lock: less than the guard has, so that this one can say what is missing.
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final long STEP_MILLIS = 5;
    private static final List<String> FOUND = List.of("standing", "lease", "view", "lineage");

    private final PreparedAgent prepared;
    private final Path state;
    private long end = System.nanoTime() + PATIENCE.toNanos();
    private boolean ready;

    AgentHandover(PreparedAgent prepared) {
        this.prepared = prepared;
        this.state = prepared.config().local().stateDirectory();
    }

    StateDirectory takeOver() {
        requirePorts();
        FailoverWarmUp.play(prepared.config().timing().leaseRules());
        prepared.config().bus().kafka().records().ifPresent(SignedRecords::rehearse);
        rehearse();
        StateDirectory held =
                StateDirectory.hold(state, "node " + prepared.config().node().id(), this::waits);
        if (!renamed("agent.ready", "agent.pid")) {
            renamed("agent.next", "agent.pid");
        }
        LOG.info("takes over");
        return held;
    }

    /// Starts an agent for nobody, with a copy of what this one will find. Where nothing was loaded before, a busy host
    /// takes longer for a start than a lease lasts.
    private void rehearse() {
        try {
            Path folder = Files.createTempDirectory("pgbaton-agent");
            try {
                for (String name : FOUND) {
                    if (Files.exists(state.resolve(name))) {
                        Files.copy(state.resolve(name), folder.resolve(name));
                    }
                }
                PreparedAgent apart = prepared.apart(folder);
                try (StateDirectory nobodys = StateDirectory.hold(folder, "a rehearsal")) {
                    new Agent(apart, nobodys, Clock.systemUTC()).rehearseStart();
                }
            } finally {
                delete(folder);
            }
        } catch (IOException | ConfigProblem | StateProblem e) {
            LOG.info("the start could not be rehearsed: {}", e.toString());
        }
    }

    private static void delete(Path folder) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }

    /// Another program on a port that only the new configuration names would be found when the old agent is gone.
    private void requirePorts() {
        List<String> held = StateDirectory.portsOfHolder(state);
        if (!held.isEmpty()) {
            AgentConfig.Local local = prepared.config().local();
            requirePort("http_listen", local.http(), held);
            requirePort("peer_listen", local.peers(), held);
        }
    }

    private static void requirePort(String setting, AgentConfig.Listen place, List<String> held) {
        if (held.contains(Integer.toString(place.port()))) {
            return;
        }
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(place.host(), place.port()));
        } catch (IOException e) {
            throw new ConfigProblem(setting + " '" + place + "': " + e.getMessage());
        }
    }

    /// Asked while the other one holds the node. It is told to go only for one that can renew its lease.
    private boolean waits() {
        if (ready) {
            Pause.millis(STEP_MILLIS);
        } else if (prepared.outgoing().prepare(Topic.HEARTBEATS)) {
            ready = true;
            end = System.nanoTime() + PATIENCE.toNanos();
            LOG.info("ready to take over from the agent that runs");
            renamed("agent.next", "agent.ready");
            prepared.guard().ifPresent(Guard::wake);
        }
        if (!ready && System.nanoTime() - end >= 0) {
            throw new StateProblem(
                    "Kafka at " + prepared.config().bus().kafka().bootstrapServers() + " does not answer");
        }
        return System.nanoTime() - end < 0;
    }

    /// False for one that was not started by a guard, or that the guard has renamed.
    private boolean renamed(String from, String to) {
        try {
            Files.move(
                    state.resolve(from),
                    state.resolve(to),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
