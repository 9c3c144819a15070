package io.pgbaton.agent.control;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.ShutdownRules;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Prepares the cluster for the shutdown of this node (rules F13, L13). The guard creates `stop.request`. The agent
/// renames it to `stop.accepted`, and deletes that file when the guard may stop the server.
public final class ShutdownHandover {

    private static final long POLL_MILLIS = 20;

    private final Path request;
    private final Path accepted;
    private final ClusterContext cluster;

    public ShutdownHandover(Path stateDirectory, ClusterContext cluster) {
        this.request = stateDirectory.resolve("stop.request");
        this.accepted = stateDirectory.resolve("stop.accepted");
        this.cluster = cluster;
    }

    public void serveRequest() throws IOException {
        if (!Files.exists(request)) {
            return;
        }
        AtomicFiles.move(request, accepted);
        LeaseState leases = cluster.leases();
        leases.announceStop();
        cluster.heartbeats().publish();
        if (leases.lease().begun()) {
            awaitSwitchover();
        } else {
            Pause.until(
                    () -> leases.isAbsenceAcknowledged() || !leases.hasActiveGrant(),
                    Duration.ofMillis(4 * leases.rules().heartbeat()),
                    POLL_MILLIS);
        }
        Files.deleteIfExists(accepted);
    }

    private record Stage(Phase phase, boolean leased) {}

    private void awaitSwitchover() {
        Stage before = null;
        long since = 0;
        while (!Thread.currentThread().isInterrupted()) {
            DecisionLog log = cluster.log();
            LeaseClock lease = cluster.leases().lease();
            long now = cluster.leases().now();
            Stage stage = new Stage(log.view().phase(), lease.begun());
            since = stage.equals(before) ? since : now;
            before = stage;
            if (!ShutdownRules.awaitsSwitchover(log, lease, now, now - since)) {
                return;
            }
            Pause.millis(POLL_MILLIS);
        }
    }
}
