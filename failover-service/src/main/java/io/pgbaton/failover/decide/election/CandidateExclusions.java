package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.candidate.Candidate;
import io.pgbaton.failover.decide.candidate.Disqualification;
import io.pgbaton.failover.decide.state.Situation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the candidates that their agents or an operator have excluded. `automatic` is false if an operator
/// requested the election.
record CandidateExclusions(Situation situation, Phase.Freezing freezing, boolean automatic) {

    /// Returns the candidates that their agents rejected. An operator's request overrides the validation command
    /// (rule F5), but not a promotion blocker.
    Map<NodeId, Disqualification> refused(List<Candidate> candidates) {
        Map<NodeId, Disqualification> refused = new HashMap<>();
        candidates.stream().filter(Candidate::refused).map(Candidate::node).forEach(node -> {
            if (situation.of(node).promotionBlocker().isPresent()) {
                refused.put(node, Disqualification.PROMOTION_BLOCKED);
            } else if (automatic) {
                refused.put(node, Disqualification.REFUSED_BY_VALIDATION);
            }
        });
        return refused;
    }

    /// Returns the standbys that have priority 0, are evacuated or are at the standby site (rules P4, P5). They can
    /// still be voters, for example in strict synchronous mode.
    Map<NodeId, Disqualification> byOrders(List<Candidate> standbys) {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        if (!automatic && freezing.cause() != Reason.SWITCHOVER_REQUESTED) {
            return excluded;
        }
        ClusterView view = situation.view();
        boolean switchesSite = !automatic
                && Optional.ofNullable(freezing.switchover())
                        .map(Phase.Switchover::to)
                        .filter(view::isAtStandbySite)
                        .isPresent();
        standbys.stream()
                .map(Candidate::node)
                .filter(node -> !node.equals(situation.lastWriter()))
                .forEach(node -> {
                    if (view.isEvacuated(node)) {
                        excluded.put(node, Disqualification.EVACUATED);
                    } else if (view.isAtStandbySite(node) && !switchesSite) {
                        excluded.put(node, Disqualification.STANDBY_SITE);
                    }
                });
        standbys.stream()
                .filter(standby -> standby.profile().election().priority() == 0)
                .forEach(standby -> excluded.put(standby.node(), Disqualification.PRIORITY_ZERO));
        return excluded;
    }
}
