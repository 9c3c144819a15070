package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;

/// The lease as seen by a process that renews it in the agent's place (rule L12). Such a process uses only grants and
/// rule L9, under the agent's term and stored view.
///
/// @param agentUntil the deadline of the agent's last renewal
public record KeptLease(LeaseClock clock, long agentUntil) {

    /// Only the agent detects a hung server and serves the health checks, so a longer absence must end in a failover.
    public static final long MAX_ABSENCE_MILLIS = 60_000;

    public static KeptLease none(LeaseRules rules) {
        return new KeptLease(LeaseClock.none(rules), LeaseClock.NEVER);
    }

    /// Applies the agent's files, which must be read after the send time of the next requests is taken. A view that is
    /// older than the agent's could lack a voter (rule M1).
    public KeptLease following(LeaseRecord agent, ClusterView view, NodeId self, LeaseRules rules, long now) {
        if (!view.isPrimary(self) || !view.term().isAtLeast(agent.term()) || view.version() < agent.view()) {
            return none(rules);
        }
        LeaseClock known = clock.term().equals(agent.term())
                ? clock.merged(agent).excusing(agent.excused())
                : LeaseClock.resumed(rules, agent);
        return new KeptLease(known.lead(LeaseClock.Leadership.of(agent.term(), view, self), now), agent.until());
    }

    public KeptLease with(LeaseClock next) {
        return new KeptLease(next, agentUntil);
    }

    /// A standalone primary has no successor, so its lease is kept without a time limit.
    public boolean mayRenew(long now) {
        return clock.isValid(now)
                && (clock.leadership().voters().standalone() || now - agentUntil < MAX_ABSENCE_MILLIS);
    }

    public boolean isAgentOverdue(long now) {
        return clock.begun() && clock.rules().isOverdue(agentUntil, now);
    }
}
