package io.pgbaton.contracts.metric;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.time.Instant;
import java.util.Optional;

/// A node's last reported state. `heard` is when Kafka received the heartbeat. `view` has version 0 if none is
/// known.
public record MeasuredNode(NodeProfile profile, Heartbeat last, ClusterView view, Instant heard) {

    boolean isRunning() {
        return last.server().state() == ServerState.RUNNING;
    }

    /// Whether the server is writable and the view does not name a different primary.
    boolean isPrimary() {
        return last.servesAs(Role.PRIMARY) && (view.primary().isEmpty() || view.isPrimary(last.node()));
    }

    boolean isStandby() {
        return last.servesAs(Role.STANDBY);
    }

    boolean confirmsCommits() {
        return view.policy()
                .commitsWaitFor()
                .map(ClusterPolicy.Synchronous::standbys)
                .filter(standbys -> standbys.contains(last.node()))
                .isPresent();
    }

    boolean isStreaming() {
        return replication()
                .map(Heartbeat.Replication::receiver)
                .filter("streaming"::equals)
                .isPresent();
    }

    Optional<Heartbeat.Replication> replication() {
        return Optional.ofNullable(last.server().replication());
    }

    /// Returns the last reported WAL positions.
    Optional<Heartbeat.Wal> wal() {
        return Optional.ofNullable(last.server().wal());
    }
}
