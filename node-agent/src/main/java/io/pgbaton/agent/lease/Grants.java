package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The grants that a follower has given (rule L2), in the same monotonic milliseconds as [LeaseClock]. Until its
/// last grant expires, the follower makes no promise, whatever the term of that grant (rule F3).
public record Grants(long receivedAt, long until) {

    public static final Grants NONE = new Grants(0, 0);

    /// Assumes a grant at startup, because grants given before a restart are unknown (rule L7).
    public static Grants atStart(LeaseRules rules, long now) {
        return new Grants(now, now + rules.grantDuration());
    }

    /// A request by the primary `from` for a grant of `term`, under view version `view`.
    /// `length` is the primary's lease, or zero for the configured one.
    public record Request(Term term, long view, NodeId from, long length) {

        public Request(Term term, long view, NodeId from) {
            this(term, view, from, 0);
        }
    }

    /// The response. `updated` must be stored *before* the response is sent. `promised` is the follower's promised
    /// term.
    public record Response(
            Grants updated,
            boolean granted,
            Term promised,
            @Nullable String reason) {}

    /// Decides a request. `leads` is whether this node is, or is about to be, primary ([LeaseClock#leads]).
    /// Refusing is always safe.
    public Response evaluate(Request request, NodeState state, boolean leads, LeaseRules rules, long now) {
        if (!request.term().isAbove(Term.NONE) || !request.term().isAtLeast(state.promised())) {
            return refused(state, "this node has promised a higher term");
        }
        if (leads) {
            return refused(state, "this node is itself the primary in term " + state.term());
        }
        LeaseRules requested = request.length() == 0 ? rules : rules.withLength(request.length());
        Grants next = new Grants(now, Math.max(until, now + requested.grantDuration()));
        return new Response(next, true, state.promised(), null);
    }

    private Response refused(NodeState state, String reason) {
        return new Response(this, false, state.promised(), reason);
    }

    /// Extends the grant that was assumed at `startedAt` to the longest lease of `view` (rule L11).
    public Grants coveringStart(long startedAt, LeaseRules rules, ClusterView view) {
        return new Grants(receivedAt, Math.max(until, startedAt + rules.longestGrant(view)));
    }

    /// Returns the grants of a standby whose [Absence] still binds it.
    public Grants unlimited() {
        return new Grants(receivedAt, Long.MAX_VALUE);
    }

    /// Whether the last grant has not expired.
    public boolean isActive(long now) {
        return now < until;
    }

    /// Returns the age of the last grant, unless it has expired.
    public Optional<Long> lastGrantMillisAgo(long now) {
        return isActive(now) ? Optional.of(Math.max(0, now - receivedAt)) : Optional.empty();
    }
}
