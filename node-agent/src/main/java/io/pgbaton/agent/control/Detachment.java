package io.pgbaton.agent.control;

import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.patroni.PatroniHandover;
import io.pgbaton.agent.peer.PeerRoles;
import io.pgbaton.agent.settings.RequiredSettings;
import io.pgbaton.agent.slots.ReplicationSlots;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the moves of rule C3. The file `detached` suspends the guard, and contains the ID of the last boot in
/// which the server was running or started.
final class Detachment {

    private static final Logger LOG = LoggerFactory.getLogger(Detachment.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private final ServerContext server;
    private final ClusterContext cluster;
    private final ReplicationSlots slots;
    private final RequiredSettings settings;
    private final Path marker;

    Detachment(ServerContext server, ClusterContext cluster, ReplicationSlots slots, RequiredSettings settings) {
        this.settings = settings;
        this.slots = slots;
        this.server = server;
        this.cluster = cluster;
        this.marker = server.state().path().resolve(StateDirectory.DETACHED);
    }

    /// The marker stays empty until all steps are done, so that the next agent repeats them after a crash.
    MoveResult detach() {
        try {
            if (cluster.decisions().isCaughtUp()) {
                cluster.leases().facts().storeView(cluster.decisions());
            }
            DurableFiles.replace(marker, "");
            cluster.leases().end(cluster.durable().current().promised());
            if (server.observer().last().role() == Role.PRIMARY && isCurrentPrimary()) {
                DurableFiles.delete(server.directory().path().resolve("standby.signal"));
            }
            resetSettings();
            if (server.observer().last().state() != ServerState.RUNNING) {
                start();
            }
            DurableFiles.replace(marker, cluster.leases().boot());
            cluster.heartbeats().publish();
            return MoveResult.DONE;
        } catch (IOException e) {
            throw new StateFileException("cannot detach this node: " + ServerContext.oneLine(e));
        }
    }

    /// A former primary that returns to a detached cluster must stay read-only.
    private boolean isCurrentPrimary() {
        return cluster.leases()
                .facts()
                .view()
                .filter(view -> view.isPrimary(server.config().node().id())
                        && cluster.durable().current().mayWrite(view.term()))
                .isPresent();
    }

    private void resetSettings() {
        try {

            slots.handOver();
            settings.handOver(server.assignment());
            // This goes last, because postgresql.conf may be read-only.
            if (!server.config().server().patroniMembers().isEmpty()) {

                PatroniHandover.returnSettings(server);
            }
        } catch (IOException | SQLException e) {
            LOG.warn("Failed to remove pgbaton's settings from postgresql.auto.conf: {}", ServerContext.oneLine(e));
        }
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

    /// Runs when the agent of a detached node starts. After a reboot it starts the server, because no other service
    /// may be set up to do so.
    void resume() {
        try {
            server.observer().observe();
            cluster.leases().end(cluster.durable().current().promised());
            String lastBoot = Files.readString(marker);
            if (lastBoot.isEmpty()) {
                detach();
            } else if (!lastBoot.equals(cluster.leases().boot())) {
                start();
                DurableFiles.replace(marker, cluster.leases().boot());
            }
        } catch (IOException e) {
            throw new StateFileException("cannot use " + marker + ": " + ServerContext.oneLine(e));
        }
    }

    private void start() throws IOException {
        if (server.directory().hasServer()
                && !server.state().isRebuildIncomplete()
                && !cluster.durable().current().keptStopped()) {
            Optional<NodeId> successor =
                    cluster.leases().facts().view().flatMap(new PeerRoles(cluster.peers())::otherPrimary);
            if (successor.isPresent() && server.observer().last().state() != ServerState.RUNNING) {
                LOG.info("Node {} accepts writes, so this server starts as a standby", successor.get());
                DurableFiles.replace(server.directory().path().resolve("standby.signal"), "");
            }
            LOG.info(
                    "Starting the detached server: {}",
                    server.postgres().start(START_TIMEOUT).message());
        }
    }
}
