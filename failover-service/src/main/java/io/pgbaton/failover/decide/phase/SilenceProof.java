package io.pgbaton.failover.decide.phase;

import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.state.LeaseFinding;
import io.pgbaton.failover.decide.state.Situation;

/// Requests a marker to prove that the primary is silent (rule F2).
final class SilenceProof {

    private SilenceProof() {}

    static void prove(Situation situation, DecisionBuilder draft, LeaseFinding lease) {
        if (lease instanceof LeaseFinding.Unproven(boolean asking) && !asking) {
            draft.proveSilenceOf(situation.primary());
        }
    }
}
