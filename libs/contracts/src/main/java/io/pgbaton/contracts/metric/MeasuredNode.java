package io.pgbaton.contracts.metric;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node's last reported state. `heard` is when Kafka received the heartbeat. `view` has version 0 if none is
/// known.
public record MeasuredNode(
        NodeProfile profile,
        Heartbeat last,
        ClusterView view,
        Instant heard,
        @Nullable NodeDescribed description,
        Instant now) {

    public MeasuredNode(NodeProfile profile, Heartbeat last, ClusterView view, Instant heard) {
        this(profile, last, view, heard, null, heard);
    }

    Optional<ServerVitals> vitals() {
        return Optional.ofNullable(description).map(NodeDescribed::readiness).map(Readiness::vitals);
    }

    boolean isStandbyLeader() {
        return isStandby()
                && (view.leadsStandbySite(last.node())
                        || Optional.ofNullable(description)
                                .map(NodeDescribed::agent)
                                .filter(AgentReport::leadsStandbyCluster)
                                .isPresent());
    }

    /// Whether the primary is still writable although Kafka has not acknowledged a recent heartbeat.
    boolean runsWithoutKafka() {
        return isPrimary() && heard.plusMillis(last.timeoutMillis()).isBefore(now);
    }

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
