package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;
import java.util.stream.Collectors;

/// The PgBouncer instances that the cluster's agents manage. Each agent pauses its PgBouncer when the view shows a
/// switchover. The primary is stopped once all of them report that they are paused.
public record Poolers(Situation situation) {

    /// Returns the names of the nodes whose pooler is not paused yet. A silent agent cannot pause its pooler and is
    /// not waited for.
    public List<String> notPaused(RequestId switchover) {
        return situation.view().members().stream()
                .map(ClusterView.Member::node)
                .filter(situation::isReporting)
                .filter(node -> isUnpaused(node, switchover))
                .map(situation::name)
                .toList();
    }

    private boolean isUnpaused(NodeId node, RequestId switchover) {
        return situation
                .of(node)
                .pooler()
                .map(NodeDescribed.Pooler::held)
                .map(held -> !held.equals(switchover))
                .orElse(situation.of(node).pooler().isPresent());
    }

    /// Returns the problems that the agents report, as text to append to a message.
    public String problems() {
        return situation.view().members().stream()
                .map(ClusterView.Member::node)
                .filter(situation::isReporting)
                .flatMap(node -> situation
                        .of(node)
                        .pooler()
                        .map(NodeDescribed.Pooler::problem)
                        .map(problem -> "; " + situation.name(node) + ": " + problem)
                        .stream())
                .collect(Collectors.joining());
    }

    public boolean exist() {
        return situation.view().members().stream()
                .map(ClusterView.Member::node)
                .anyMatch(node -> situation.isReporting(node)
                        && situation.of(node).pooler().isPresent());
    }
}
