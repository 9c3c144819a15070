package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import java.util.Optional;

/// The action that a starting agent takes based on the lease file (rule L7).
public sealed interface LeaseAfterRestart {

    /// There is no lease file. If the server is writable anyway, the `Reconciler` fences it.
    record NoLease() implements LeaseAfterRestart {}

    /// The lease continues. `view` is the newest version that the agent is known to have adopted.
    record Resumed(LeaseClock lease, long view) implements LeaseAfterRestart {

        /// Returns the lease with the voters of the stored view, unless that view is older than one the agent
        /// adopted (rule M1).
        public LeaseClock withView(ClusterView stored, long now) {
            return stored.primary()
                    .filter(_ -> stored.term().equals(lease.term()) && stored.version() >= view)
                    .map(primary -> lease.lead(LeaseClock.Leadership.of(stored, primary), now))
                    .orElse(lease);
        }
    }

    /// The lease has expired, belongs to another boot or term, or is unreadable. The agent must first stop the
    /// server and fence every term up to `term`.
    record Fence(Term term, String reason) implements LeaseAfterRestart {}

    /// Evaluates the lease file. `text` is empty if there is no file. `boot` and `now` refer to the current boot.
    static LeaseAfterRestart from(Optional<String> text, NodeState state, LeaseRules rules, String boot, long now) {
        if (text.isEmpty()) {
            return new NoLease();
        }
        Optional<LeaseRecord> parsed = LeaseRecord.parse(text.get());
        if (parsed.isEmpty()) {
            return new Fence(state.term(), "the lease file cannot be read");
        }
        LeaseRecord lease = parsed.get();
        Term highestTerm = Term.highest(state.term(), lease.term());
        if (!lease.boot().equals(boot)) {
            return new Fence(highestTerm, "the host has rebooted since the lease of term " + lease.term());
        }
        if (!lease.term().equals(state.term()) || !state.mayWrite(lease.term())) {
            return new Fence(
                    highestTerm,
                    "the lease is for term " + lease.term() + ", but this node is in term " + state.term()
                            + " and is fenced up to term " + state.fenced());
        }
        if (now >= lease.until()) {
            return new Fence(
                    highestTerm,
                    "the lease of term " + lease.term() + " expired " + (now - lease.until())
                            + " ms before the agent restarted");
        }
        return new Resumed(LeaseClock.resumed(rules, lease), Math.max(lease.view(), state.view()));
    }
}
