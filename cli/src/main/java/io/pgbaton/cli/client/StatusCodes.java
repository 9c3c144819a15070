package io.pgbaton.cli.client;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.NodeStatus.State;
import io.pgbaton.contracts.operation.OperationStatus;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Reads the codes of a status. Services of version 0.2.0 send only texts, and this is the only class that interprets
/// those.
public final class StatusCodes {

    private static final Map<String, State> STATES = Map.of(
            NodeStatus.UNKNOWN,
            State.UNKNOWN,
            "? unreachable",
            State.UNREACHABLE,
            "? running",
            State.NOT_RESPONDING,
            "- failed",
            State.FAILED,
            "* running",
            State.RUNNING,
            "  running",
            State.RUNNING,
            "  running, delayed",
            State.DELAYED,
            "  running, paused",
            State.PAUSED);

    private StatusCodes() {}

    public static State state(NodeStatus node) {
        return Objects.requireNonNullElseGet(node.state(), () -> STATES.getOrDefault(node.status(), State.MISMATCHED));
    }

    /// Returns the message if the standby cannot replay until it is restarted with higher settings.
    public static Optional<String> stoppedReplay(ClusterStatus cluster, NodeStatus node) {
        return node.state() == null
                ? issue(cluster, node.profile().name() + ": it replays nothing more")
                : cluster.messageOf("replay_stalled", node.node()).filter(_ -> node.state() == State.REPLAY_STOPPED);
    }

    /// Returns the message if commits on the node are waiting for a synchronous standby.
    public static Optional<String> blockedCommits(ClusterStatus cluster, NodeStatus node) {
        return node.state() == null
                ? issue(cluster, "Nothing is committed on " + node.profile().name() + ":")
                : cluster.messageOf("commits_unconfirmed", node.node());
    }

    public static boolean hasWarning(OperationStatus.ClusterProgress plan) {
        return plan.lines().isEmpty()
                ? plan.message().contains("warning: ")
                : !plan.warnings().isEmpty();
    }

    private static Optional<String> issue(ClusterStatus cluster, String prefix) {
        return cluster.standing().issues().stream()
                .filter(issue -> issue.startsWith(prefix))
                .findFirst();
    }
}
