package io.pgbaton.failover.decide;

import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Situation;

/// Requests a marker to prove that the primary is silent (rule F2).
final class SilenceProof {

    private SilenceProof() {}

    static void prove(Situation situation, DecisionBuilder draft, LeaseStatus lease) {
        if (lease instanceof LeaseStatus.Unproven(boolean markerPending) && !markerPending) {
            draft.proveSilenceOf(situation.primary());
        }
    }
}
