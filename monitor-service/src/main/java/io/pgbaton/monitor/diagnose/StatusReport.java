package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.MonitoredNode;
import io.pgbaton.monitor.fleet.StatusText;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Converts a cluster snapshot and its diagnosis to the status record of the REST API.
public final class StatusReport {

    private StatusReport() {}

    public static ClusterStatus of(ClusterSnapshot now) {
        Diagnosis diagnosis = Diagnosis.of(now);
        List<NodeStatus> nodes =
                now.nodes().stream().map(node -> nodeStatus(now, node)).toList();
        ClusterStatus.Standing standing = new ClusterStatus.Standing(
                now.view().term(),
                now.view().version(),
                now.isViewMissing() || now.isStale()
                        ? "unknown"
                        : phaseName(now.view().phase()),
                now.asOf(),
                diagnosis.messages());
        return new ClusterStatus(
                now.state().cluster(),
                diagnosis.health(),
                standing,
                now.view().primary().orElse(null),
                nodes,
                ClusterReadiness.outlook(now, FailoverParameters.DEFAULTS),
                diagnosis.findings().stream()
                        .map(found -> new ClusterStatus.Issue(found.kind().name(), found.node(), found.sentence()))
                        .toList(),
                new CurrentObstacle(now, FailoverParameters.DEFAULTS).find().orElse(null));
    }

    private static NodeStatus nodeStatus(ClusterSnapshot now, NodeId node) {
        MonitoredNode state = now.node(node);
        NodeStatus.Reported reported = new NodeStatus.Reported(
                state.ageMillis(now.asOf()),
                state.state().orElse(null),
                state.reportedRole().orElse(null),
                lease(now, node),
                position(now, node));
        StatusText status = StatusText.withState(now, node);
        return new NodeStatus(
                node,
                profile(now, node).withTags(now.view().policy().standingOrders().tagsOf(node)),
                now.role(node),
                status.text(),
                reported,
                now.vitals(node).map(ServerVitals::pendingRestart).orElse(List.of()),
                exclusion(now.view(), node),
                now.isReporting(node) && !now.isStale() ? state.progress().orElse(null) : null,
                status.state(),
                now.binaries(node).orElse(null));
    }

    private static NodeStatus.@Nullable Exclusion exclusion(ClusterView view, NodeId node) {
        if (view.isEvacuated(node)) {
            return NodeStatus.Exclusion.EVACUATED;
        }
        return view.isAtStandbySite(node) ? NodeStatus.Exclusion.STANDBY_SITE : null;
    }

    /// Returns the node's profile, or a placeholder if the node has not sent one. The placeholder's agent version
    /// is non-empty because an empty value is omitted from JSON, which would make the record unreadable.
    private static NodeProfile profile(ClusterSnapshot now, NodeId node) {
        return now.profile(node)
                .orElseGet(() -> new NodeProfile(
                        now.name(node),
                        NodeProfile.Kind.SERVER,
                        new NodeProfile.Election(100, "default", true),
                        new NodeProfile.Address("", ""),
                        new NodeProfile.Software("unknown", null)));
    }

    private static String lease(ClusterSnapshot now, NodeId node) {
        if (now.isStale()) {
            return "unknown";
        }
        Term term = now.view().term();
        MonitoredNode state = now.node(node);
        if (state.heartbeat().filter(heartbeat -> heartbeat.releases(term)).isPresent()) {
            return "released";
        }
        boolean mayHold = now.view().isPrimary(node)
                || (now.isViewMissing() && now.view().primary().isEmpty());
        boolean holds = mayHold && now.isReporting(node) && state.serves(Role.PRIMARY);
        return holds ? "held" : "none";
    }

    private static NodeStatus.@Nullable Position position(ClusterSnapshot now, NodeId node) {
        MonitoredNode state = now.node(node);
        if (state.wal().isEmpty()) {
            return null;
        }
        return new NodeStatus.Position(
                state.wal().map(Heartbeat.Wal::timeline).orElse(null),
                state.position().orElse(null),
                boxed(now.lagBytes(node)),
                state.replication().map(Heartbeat.Replication::lagMillis).orElse(null),
                state.upstream().orElse(null));
    }

    private static @Nullable Long boxed(OptionalLong value) {
        return value.isPresent() ? (Long) value.getAsLong() : null;
    }

    private static String phaseName(Phase phase) {
        return switch (phase) {
            case Phase.Unregistered _ -> "unregistered";
            case Phase.Steady _ -> "steady";
            case Phase.Stopping _ -> "stopping";
            case Phase.Freezing _ -> "freezing";
            case Phase.Promoting _ -> "promoting";
            case Phase.Halted _ -> "halted";
        };
    }
}
