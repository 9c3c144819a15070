package io.pgbaton.agent.http;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.text.NodeTags;
import java.util.Map;

/// The facts, other than the server's state, by which load balancers select a standby.
public record RoutingState(Map<String, String> tags, boolean drained, boolean synchronous, boolean standbyLeader) {

    public static final RoutingState NONE = new RoutingState(Map.of(), false, false, false);

    /// `unmanagedSynchronous` applies while pgbaton does not choose the synchronous standbys.
    public static RoutingState of(NodeDescribed self, ClusterView view, boolean unmanagedSynchronous) {
        ClusterPolicy policy = view.policy();
        NodeTags tags = new NodeTags(self.profile().tags())
                .overriddenBy(policy.standingOrders().tagsOf(self.node()));
        AgentReport agent = self.agent();
        return new RoutingState(
                tags.values(),
                tags.isDrained() || policy.managedState().drains(self.node()),
                policy.commitsWaitFor()
                        .filter(_ -> view.primary().isPresent())
                        .map(set -> set.has(self.node()))
                        .orElse(unmanagedSynchronous),
                view.leadsStandbySite(self.node()) || (agent != null && agent.leadsStandbyCluster()));
    }
}
