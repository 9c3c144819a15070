package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.failover.decide.request.DetachRequests;
import io.pgbaton.failover.decide.state.ReplayLag;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the conditions of a cluster that an operation depends on. Each check returns the first problem.
record TaskReadiness(Situation situation, Operation operation) {

    OperationPlan kind() {
        return OperationPlan.of(operation.action());
    }

    /// Returns the servers that an operator has not stopped or unregistered.
    Stream<NodeId> servers() {
        return situation.view().members().stream()
                .map(ClusterView.Member::node)
                .filter(situation::isServer)
                .filter(node -> !situation.isWithdrawn(node));
    }

    /// Includes electable nodes, because a new owner may not have read their heartbeats yet.
    Stream<NodeId> runningServers() {
        return servers()
                .filter(node -> member(node).electable()
                        || (situation.isReporting(node) && situation.of(node).is(NodeCondition.STREAMING)));
    }

    ClusterView.Member member(NodeId node) {
        return situation.view().member(node).orElseThrow();
    }

    Optional<ParameterReport> report(NodeId node) {
        return situation
                .of(node)
                .parameters()
                .filter(report -> report.operation().equals(operation.id()));
    }

    /// Returns an empty string if the node has not reported it.
    String serverStart(NodeId node) {
        return report(node).map(ParameterReport::serverStart).orElse("");
    }

    List<String> pendingRestart(NodeId node) {
        return report(node)
                .map(ParameterReport::pendingRestart)
                .or(() -> situation.of(node).readiness().map(Readiness::vitals).map(ServerVitals::pendingRestart))
                .orElse(List.of());
    }

    /// Returns the suffix of a result that names the settings which still need a restart.
    String pendingRestarts() {
        String pending = runningServers()
                .flatMap(node -> pendingRestart(node).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return pending.isEmpty() ? "" : "; restart pending for " + pending;
    }

    Optional<String> primaryProblem() {
        if (situation.view().policy().detached() != null) {
            return Optional.of(DetachRequests.IS_DETACHED);
        }
        return switch (situation.view().phase()) {
            case Phase.Steady _ ->
                situation.isReporting(situation.primary())
                                && situation.of(situation.primary()).is(NodeCondition.WRITABLE)
                        ? Optional.empty()
                        : Optional.of("primary " + situation.primaryName() + " is unhealthy");
            case Phase.Halted _, Phase.Unregistered _ -> Optional.of("the cluster has no primary");
            case Phase.Stopping _, Phase.Freezing _, Phase.Promoting _ ->
                Optional.of("a failover or switchover is in progress");
        };
    }

    /// Whether replay has stopped at a limit that a restart raises.
    boolean awaitsHigherLimit(NodeId node) {
        return situation.isReporting(node)
                && pendingRestart(node).stream()
                        .filter(Fitness.LIMITS::contains)
                        .anyMatch(limit -> situation
                                .of(node)
                                .heartbeat()
                                .map(last -> last.server().replication())
                                .map(Heartbeat.Replication::replayBlockedBy)
                                .filter(cause -> cause.contains(limit))
                                .isPresent());
    }

    Optional<String> pause() {
        return situation.view().policy().paused().map(pause -> pause.by() + " has paused automatic failover");
    }

    /// Ignores the standbys that need their restart to catch up.
    Optional<String> standbyProblem() {
        return servers()
                .filter(node -> !situation.view().isPrimary(node) && !awaitsHigherLimit(node))
                .flatMap(node -> standbyProblem(node).stream())
                .findFirst();
    }

    /// A delayed standby, which has priority 0, does not stream after a restart until it has replayed its WAL.
    Optional<String> standbyProblem(NodeId node) {
        NodeEvidence standby = situation.of(node);
        boolean healthy = member(node).profile().election().priority() == 0
                ? standby.is(NodeCondition.STREAMING) || standby.is(NodeCondition.DETACHED)
                : standby.is(NodeCondition.STREAMING)
                        && standby.heartbeat().filter(this::hasCaughtUp).isPresent();
        return healthy && situation.isReporting(node)
                ? Optional.empty()
                : Optional.of(situation.name(node) + " is down, not streaming or lagging");
    }

    private boolean hasCaughtUp(Heartbeat heartbeat) {
        return situation.hasFollowedLastPrimary(heartbeat) && new ReplayLag(situation, heartbeat.node()).isAcceptable();
    }

    /// Whether a server that is not ready reports progress, for example in its startup or a rewind.
    boolean isServerProgressing() {
        return servers()
                .filter(node -> situation.view().isPrimary(node)
                        ? primaryProblem().isPresent()
                        : standbyProblem(node).isPresent())
                .anyMatch(node -> !situation.of(node).is(NodeCondition.STREAMING)
                        && situation.progressOf(node).isPresent());
    }

    /// Whether a standby is replaying a backlog, such as the WAL that was written during its restart.
    boolean isStandbyCatchingUp() {
        return servers()
                .filter(node -> standbyProblem(node).isPresent())
                .map(node -> new ReplayLag(situation, node))
                .anyMatch(lag -> lag.isReplaying() && !lag.isAcceptable());
    }

    /// Finds a server whose agent has not processed this operation and the current parameters. In a dry run, no
    /// agent knows the operation.
    Optional<String> missingReport() {
        OperationTask task = situation.managed().task();
        if (task == null || !task.operation().equals(operation)) {
            return Optional.empty();
        }
        return runningServers()
                .filter(node -> currentReport(node).isEmpty())
                .findFirst()
                .map(node -> "the agent of " + situation.name(node)
                        + " has not reported its parameters; check its version and its log");
    }

    private Optional<ParameterReport> currentReport(NodeId node) {
        return report(node)
                .filter(report ->
                        report.revision() == situation.managed().parameters().revision());
    }

    Optional<String> rejection() {
        try {
            situation.managed().parameters().after(operation);
            situation.managed().clientAccess().after(operation);
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return runningServers()
                .flatMap(node ->
                        report(node)
                                .map(ParameterReport::rejection)
                                .map(why -> situation.name(node) + ": " + why)
                                .stream())
                .findFirst();
    }

    Optional<String> parameterProblem() {
        return runningServers()
                .flatMap(node ->
                        currentReport(node)
                                .map(ParameterReport::problem)
                                .map(why -> situation.name(node) + ": " + why)
                                .stream())
                .findFirst();
    }
}
