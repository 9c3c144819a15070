package io.pgbaton.agent;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.fitness.FitnessWatch;
import io.pgbaton.agent.kafka.DecisionReader;
import io.pgbaton.agent.pooler.PgBouncerControl;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import java.util.Optional;

/// Applies each record of the decision log to the local log state and the lease, and wakes up waiting threads.
record DecisionListener(
        DecisionLogState decisions,
        LeaseState leases,
        Optional<PgBouncerControl> pgBouncer,
        WakeUp wakeUp,
        Scheduler scheduler,
        FitnessWatch fitness,
        String boot)
        implements DecisionReader.Listener {

    @Override
    public void read(Decision decision) {
        if (decision instanceof Decision.Claim claim
                && claim.node().equals(decisions.log().self())) {
            // A claim is evaluated at its position in the decision log (rule L1c).
            boolean upheld = decisions.log().upholds(claim);
            leases.change((lease, now) -> lease.claimRead(claim.nonce(), upheld, now));
        }
        decisions.read(decision);
        if (decision instanceof Decision.Inspect request) {
            fitness.request(request);
        }
        if (decision instanceof Decision.ViewChanged) {
            pgBouncer.ifPresent(PgBouncerControl::viewChanged);
        }
        if (decisions.isCaughtUp()
                && (decision instanceof Decision.ViewChanged || decision instanceof Decision.Inspect)) {
            scheduler.signal();
        }
    }

    @Override
    public boolean upholds(Decision.Claim claim) {
        return decisions.isCaughtUp() && decisions.log().upholds(claim);
    }

    @Override
    public ClusterView view() {
        return decisions.log().view();
    }

    @Override
    public void batchEnded() {
        wakeUp.signal();
    }

    @Override
    public void caughtUp() {
        decisions.caughtUp(boot);
        pgBouncer.ifPresent(PgBouncerControl::viewChanged);
        wakeUp.signal();
    }

    @Override
    public boolean lacksView() {
        return decisions.isCaughtUp()
                && decisions.log().view().version() == 0
                && leases.durable().current().promised().isAbove(Term.NONE);
    }

    @Override
    public void logLost() {
        decisions.markLost();
    }
}
