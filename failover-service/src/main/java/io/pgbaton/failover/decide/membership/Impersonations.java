package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.util.List;
import java.util.stream.Collectors;

/// Stores in the view which members' names other replication clients use (rule E2). An election must know them even
/// if the primary's report is gone, as after a restart of this service or a failed promotion.
public record Impersonations(Situation situation) {

    public void update(DecisionBuilder draft) {
        ClusterPolicy policy = situation.view().policy();
        List<NodeId> reported = situation.reportedImpersonations().orElse(policy.impersonated());
        if (situation.of(situation.primary()).is(NodeCondition.WRITABLE) && !reported.equals(policy.impersonated())) {
            draft.setPolicy(policy.withImpersonated(reported));
            draft.phase(
                    situation.view().phase(),
                    new DecisionBuilder.Justification(Reason.NODE_CHANGED, describe(reported)));
        }
    }

    private String describe(List<NodeId> nodes) {
        return nodes.isEmpty()
                ? "no other replication client uses the name of a member"
                : "another replication client uses the name of "
                        + nodes.stream().map(situation::name).collect(Collectors.joining(", "));
    }
}
