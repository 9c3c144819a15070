package io.pgbaton.agent.control;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.NodeMode;
import io.pgbaton.agent.decide.StartRight;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ReplicationSettings;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.patroni.PatroniHandover;
import io.pgbaton.agent.peer.PeerRoles;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.settings.RequiredSettings;
import io.pgbaton.agent.slots.ReplicationSlots;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes rule C3. The file `detached` suspends the guard. It is empty until the settings and slots are handed over,
/// and then names the last boot in which the server was running or started.
///
/// The agent starts the server once after each reboot, because no other service may be set up to do so.
final class Detachment {

    private static final Logger LOG = LoggerFactory.getLogger(Detachment.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    /// How long a primary waits for the other hosts to boot. A read-only start would empty its unlogged tables.
    private static final long PATIENCE_NANOS = Duration.ofSeconds(20).toNanos();
    /// Follows the boot ID while the server is read-only for lack of a [StartRight].
    private static final String UNCONFIRMED = " unconfirmed";

    private final ServerContext server;
    private final ClusterContext cluster;
    private final ReplicationSlots slots;
    private final RequiredSettings settings;
    private final Path marker;
    private final Path signal;
    private final LogThrottle warnings = new LogThrottle();
    private final long startedAt = System.nanoTime();

    Detachment(ServerContext server, ClusterContext cluster, ReplicationSlots slots, RequiredSettings settings) {
        this.server = server;
        this.cluster = cluster;
        this.slots = slots;
        this.settings = settings;
        this.marker = server.state().path().resolve(StateDirectory.DETACHED);
        this.signal = server.directory().path().resolve("standby.signal");
    }

    MoveResult detach() {
        try {
            cluster.leases().facts().storeView(cluster.decisions());
            DurableFiles.replace(marker, "");
        } catch (IOException e) {
            throw new StateFileException("cannot detach this node: " + ServerContext.oneLine(e));
        }
        endLease();
        maintain(server.assignment());
        cluster.heartbeats().publish();
        return MoveResult.DONE;
    }

    /// Ends the lease without a fence.
    void endLease() {
        cluster.leases().end(cluster.durable().current().promised());
    }

    MoveResult attach() {
        try {
            cluster.leases().write();
            DurableFiles.delete(marker);
            return MoveResult.DONE;
        } catch (IOException e) {
            return MoveResult.failed(ServerContext.oneLine(e));
        }
    }

    /// Takes the next outstanding step, once the agent has read the decision log or has given up on it.
    void maintain(Assignment assignment) {
        if (assignment.mode() != NodeMode.DETACHED || !cluster.decisions().isSettled()) {
            return;
        }
        try {
            String recorded = Files.readString(marker);
            if (recorded.isEmpty()) {
                handOver(assignment);
            } else if (!recorded.startsWith(cluster.leases().boot())) {
                start(recorded.endsWith(UNCONFIRMED));
            } else if (recorded.endsWith(UNCONFIRMED)) {
                promoteIfConfirmed();
            }
        } catch (IOException | SQLException e) {
            warnings.failed(LOG, "prepare the detached server", e);
        }
    }

    private void handOver(Assignment assignment) throws IOException, SQLException {
        ClusterView view = assignment.view();
        Observation last = server.observer().last();
        // A former primary that returns to a detached cluster must stay read-only.
        if (last.role() == Role.PRIMARY
                && view.isPrimary(assignment.self())
                && cluster.durable().current().mayWrite(view.term())) {
            DurableFiles.delete(signal);
        }
        if (server.directory().hasServer()) {
            slots.handOver();
            settings.handOver(assignment);
            PatroniHandover.returnSettings(server);
        }
        DurableFiles.replace(
                marker, last.isDown() ? "stopped" : cluster.leases().boot());
    }

    private void start(boolean wasUnconfirmed) throws IOException, SQLException {
        boolean unconfirmed = wasUnconfirmed;
        if (server.observer().last().isDown()
                && !server.state().isRebuildIncomplete()
                && !cluster.durable().current().keptStopped()) {
            if (!Files.exists(signal)) {
                StartRight right = right();
                unconfirmed = right == StartRight.UNCONFIRMED;
                if (unconfirmed && System.nanoTime() - startedAt < PATIENCE_NANOS) {
                    return;
                }
                if (right != StartRight.WRITABLE) {
                    keepReadOnly(unconfirmed);
                }
            }
            Postgres.Outcome outcome = server.postgres().startAsConfigured(START_TIMEOUT);
            if (!outcome.done()) {
                report("Failed to start the detached server: " + outcome.message()
                        + ". Fix the cause, then run `pg_ctl start -D "
                        + server.directory().path() + "`");
            }
            server.observer().observe();
        }
        DurableFiles.replace(marker, cluster.leases().boot() + (unconfirmed ? UNCONFIRMED : ""));
    }

    private void keepReadOnly(boolean unconfirmed) throws IOException, SQLException {
        server.directory().ensureStandbySignal();
        // A server that was promoted manually still names its former upstream.
        if (server.directory().autoConf().get("primary_conninfo").isPresent()) {
            server.postgres().configure(ReplicationSettings.withoutUpstream());
        }
        report(
                unconfirmed
                        ? "The detached server starts read-only until the agents of all other servers confirm that they run standbys. If no other server accepts writes, run `pg_ctl promote -D "
                                + server.directory().path() + "`"
                        : "The detached server starts as a standby, because another server has been promoted. Run `pgbaton cluster attach` to rejoin it");
    }

    /// Stops waiting if the administrator has promoted the server or given it an upstream.
    private void promoteIfConfirmed() throws IOException, SQLException {
        ServerStatus status = server.observer().last().status();
        if (status == null) {
            return;
        }
        boolean waiting = status.role() == Role.STANDBY
                && status.receiver().primaryConninfo().isEmpty();
        StartRight right = waiting ? right() : StartRight.STANDBY;
        if (right == StartRight.WRITABLE) {
            LOG.info("All other servers are standbys; promoting the detached server");
            try (Connection connection = server.connect()) {
                server.postgres().promote(connection);
            }
        }
        if (right != StartRight.UNCONFIRMED) {
            DurableFiles.replace(marker, cluster.leases().boot());
        }
    }

    /// Uses the stored view if the decision log has been lost.
    private StartRight right() {
        ClusterView view = cluster.log().latestView(cluster.leases().facts().view());
        Assignment assignment =
                new Assignment(NodeMode.DETACHED, view, server.config().node().id());
        return server.directory()
                .highestTimeline()
                .map(own -> StartRight.of(assignment, own, new PeerRoles(cluster.peers()).peers(view)))
                .orElse(StartRight.UNCONFIRMED);
    }

    private void report(String message) {
        LOG.error("{}", message);
        cluster.events().emit(EventKind.AGENT_REFUSED, Events.Content.failed(message));
    }
}
