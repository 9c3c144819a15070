package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Tracks how long this node may accept writes (rules L1 to L3). It is immutable: each event returns a new
/// instance. The caller supplies all times, in whole milliseconds of a monotonic clock that includes suspended
/// time. To be safe, the caller rounds send times down and `now` up.
///
/// A lease has three stages:
///
/// - *None*: there is no term.
/// - *Candidate*: there is a term but no lease. Only a claim that is read back starts the lease; acknowledgements
///   and grants do not.
/// - *Begun*: valid until the deadline of either route. Once both have passed, nothing renews it, and [#none]
///   follows after the node has fenced itself.
///
/// Each route has its own deadline, and one never extends the other (rule L1): an acknowledgement applies only
/// while the Kafka route is valid. A third deadline, the extension, comes from a majority of the voters (rule L8)
/// or from running standalone (rule L9).
public final class LeaseClock {

    /// The value of a deadline that was never set.
    public static final long NEVER = 0;

    private final LeaseRules rules;
    private final Reign reign;
    private final boolean begun;
    private final long bus;
    private final long peer;
    private final long extended;
    private final Map<String, Long> claims;
    private final ReceivedGrants granted;

    /// The term in which the node is primary, the view version that it has adopted, and the voters of that view.
    public record Reign(Term term, long view, Voters voters) {

        /// Creates an instance without a grace period.
        public Reign(Term term, long view, Set<NodeId> standbys) {
            this(term, view, new Voters(standbys, Set.of(), 0, false));
        }

        public static Reign of(ClusterView view, NodeId me) {
            return new Reign(view.term(), view.version(), Voters.of(view, me));
        }
    }

    /// The term and send time of a heartbeat in flight.
    public record Beat(Term term, long sentAt) {}

    /// A grant request in flight to one follower (rule L2).
    public record GrantAsked(NodeId from, Term term, long sentAt) {}

    private LeaseClock(
            LeaseRules rules, Reign reign, Holding holding, Map<String, Long> claims, ReceivedGrants granted) {
        this.rules = rules;
        this.reign = reign;
        this.begun = holding.begun();
        this.bus = holding.bus();
        this.peer = holding.peer();
        this.extended = holding.extended();
        this.claims = Map.copyOf(claims);
        this.granted = granted;
    }

    private record Holding(boolean begun, long bus, long peer, long extended) {

        static final Holding NOTHING = new Holding(false, NEVER, NEVER, NEVER);
    }

    /// Returns the state of a node that neither holds nor seeks a lease.
    public static LeaseClock none(LeaseRules rules) {
        return new LeaseClock(
                rules, new Reign(Term.NONE, 0, Voters.NONE), Holding.NOTHING, Map.of(), ReceivedGrants.NONE);
    }

    /// Resumes with the deadlines of `stored` (rule L7). Requests in flight are forgotten, and the view is adopted
    /// again from the decision log.
    public static LeaseClock resumed(LeaseRules rules, LeaseRecord written) {
        Holding holding = new Holding(true, written.bus(), written.peer(), written.extended());
        return new LeaseClock(rules, new Reign(written.term(), 0, Voters.NONE), holding, Map.of(), ReceivedGrants.NONE);
    }

    /// Switches to `next` after a promotion (rule F7), a newer term for the same primary (rule F10) or a newer view
    /// (rule M1). An older term or view has no effect.
    ///
    /// *Same term, newer view.* Deadlines and claims are kept, and so are the grants of nodes that are still
    /// voters. A grant binds its follower for a fixed time regardless of the view, and the route is extended only
    /// once all current voters have granted (rule M1). Dropping the grants would cost a primary its lease if it
    /// adopted a view while the network was slow.
    ///
    /// *Newer term, valid lease* (rule F10). Both deadlines and the grants are kept. The failover service counts
    /// this node's heartbeats whatever their term, and grants bind followers whatever their term, so no other node
    /// can be promoted before the deadlines pass. Requests in flight are dropped, which is stricter than necessary
    /// but simple; a claim of the old term would be void anyway, because an election was open.
    ///
    /// *Newer term, no valid lease.* The node becomes a candidate and must claim.
    public LeaseClock lead(Reign next, long now) {
        if (next.term().isAbove(reign.term())) {
            Holding kept = holds(now) ? holding() : Holding.NOTHING;
            return new LeaseClock(
                    rules, next, kept, Map.of(), holds(now) ? granted.retaining(next.voters()) : ReceivedGrants.NONE);
        }
        boolean newer = next.term().equals(reign.term()) && next.view() > reign.view();
        return newer ? new LeaseClock(rules, next, holding(), claims, granted.retaining(next.voters())) : this;
    }

    /// Ends the lease after a fence (rules L3, L4). Responses still in flight have no effect.
    public LeaseClock ended() {
        return none(rules);
    }

    /// Applies Kafka's acknowledgement of a heartbeat (rule L1).
    public LeaseClock acknowledged(Beat beat, long now) {
        boolean counts = beat.term().equals(reign.term()) && busHolds(now);
        return counts ? holding(new Holding(true, later(bus, beat.sentAt()), peer, extended)) : this;
    }

    /// Records that a claim was sent (rule L1c). `sentAt` is taken before sending.
    public LeaseClock claimSent(String nonce, long sentAt) {
        Map<String, Long> all = new HashMap<>(claims);
        // Older claims cannot start a lease.
        all.values().removeIf(sent -> sentAt - sent >= rules.length());
        all.put(nonce, sentAt);
        return new LeaseClock(rules, reign, holding(), all, granted);
    }

    /// Applies this node's claim when it is read back (rule L1c). `valid` means that at that point the decision log
    /// still names this node as primary of this term, with no open election (`DecisionLog.upholds`). A claim has no
    /// effect if this agent process did not send it, if it is read too late, or if the lease has expired.
    public LeaseClock claimRead(String nonce, boolean good, long now) {
        Long sentAt = claims.get(nonce);
        if (sentAt == null) {
            return this;
        }
        Map<String, Long> others = new HashMap<>(claims);
        others.remove(nonce);
        boolean begins = good && now < sentAt + rules.length() && (!begun || holds(now));
        Holding next = begins ? new Holding(true, later(bus, sentAt), peer, extended) : holding();
        return new LeaseClock(rules, reign, next, begins ? Map.of() : others, granted);
    }

    /// Applies a follower's grant (rule L2). The peer route is valid until L after the earliest of the followers'
    /// latest granted requests. It can extend a lease but never start one. Every standby of the most recently
    /// adopted view must have granted (rule M1).
    ///
    /// A `vote` also counts toward a majority, which extends the lease in the same way, but by at most the grace
    /// period after the last full renewal has expired (rule L8).
    public LeaseClock granted(GrantAsked asked, boolean vote, long now) {
        Voters voters = reign.voters();
        if (!asked.term().equals(reign.term()) || !voters.all().contains(asked.from()) || !holds(now)) {
            return this;
        }
        ReceivedGrants all = granted.with(asked.from(), asked.sentAt(), vote);
        long full = voters.unanimousSince(all.granted())
                .map(since -> later(peer, since))
                .orElse(peer);
        long limit = Math.max(bus, full) + voters.graceMillis();
        long majority = voters.majoritySince(all.votes())
                .map(since -> Math.min(since + rules.length(), limit))
                .orElse(NEVER);
        return new LeaseClock(rules, reign, new Holding(begun, bus, full, Math.max(extended, majority)), claims, all);
    }

    /// Extends a standalone primary's lease without grants (rule L9). `from` is the current time, rounded down.
    public LeaseClock extendedAlone(long from, long now) {
        return reign.voters().standalone() && holds(now)
                ? holding(new Holding(true, bus, peer, later(extended, from)))
                : this;
    }

    private long later(long deadline, long sentAt) {
        return Math.max(deadline, sentAt + rules.length());
    }

    private Holding holding() {
        return new Holding(begun, bus, peer, extended);
    }

    private LeaseClock holding(Holding next) {
        return new LeaseClock(rules, reign, next, claims, granted);
    }

    public LeaseRules rules() {
        return rules;
    }

    /// Returns the term, or [Term#NONE] if the node neither holds nor seeks a lease.
    public Term term() {
        return reign.term();
    }

    public Reign reign() {
        return reign;
    }

    /// Whether this node is the designated primary of a term, with or without a lease.
    public boolean leads() {
        return reign.term().isAbove(Term.NONE);
    }

    /// Whether a valid claim has started the lease. Remains true after expiry, until [#ended] is called.
    public boolean begun() {
        return begun;
    }

    public boolean busHolds(long now) {
        return begun && now < bus;
    }

    public boolean peerHolds(long now) {
        return begun && now < peer;
    }

    public boolean holds(long now) {
        return now < until() && begun;
    }

    /// Returns the deadline of the Kafka route, or [#NEVER].
    public long busUntil() {
        return bus;
    }

    public long peerUntil() {
        return peer;
    }

    /// Returns the deadline of the lease, which is the latest of the three.
    public long until() {
        return Math.max(Math.max(bus, peer), extended);
    }

    /// Returns when the agent fences the node unless the lease is renewed: `until - a` (rule L3).
    public long fenceAt() {
        return until() - rules.actBefore();
    }

    /// Whether the agent must fence the node immediately (rule L3).
    public boolean fenceDue(long now) {
        return begun && now >= fenceAt();
    }

    /// Returns how long a fast shutdown may take before the server is killed (rule L3): a tenth of the lease, but
    /// not past the time at which the guard would kill it. An agent that stalled past the deadline kills
    /// immediately.
    public long fastAttempt(long now) {
        return Math.clamp(until() - rules.killBefore() - now, 0, rules.fastAttempt());
    }

    /// Whether to send a claim (rule L1c), either to start the lease or to restore an expired Kafka route while the
    /// lease is valid. False while the previous claim may still be read back.
    public boolean claimDue(long now) {
        boolean wanted = leads() && (begun ? holds(now) && !busHolds(now) : true);
        return wanted && claims.values().stream().allMatch(sent -> now - sent >= rules.claimPatience());
    }

    /// Whether a standby has missed two grant requests, so that the primary's position must go to the decision log
    /// (rule F5b).
    public boolean lacksPeerContact(long now) {
        return holds(now)
                && !reign.voters().standbys().isEmpty()
                && peer - rules.length() < now - 2 * rules.heartbeat();
    }

    /// Returns the nodes to request grants from, one request at a time each. Empty without a valid lease.
    public Set<NodeId> grantsWanted(long now) {
        return holds(now) ? reign.voters().all() : Set.of();
    }

    /// Returns the content of the lease file (rules L6, L7). The lease must have begun.
    public LeaseRecord record(String boot, String dataDirectory) {
        if (!begun) {
            throw new IllegalStateException("a lease that has not begun has no record");
        }
        return new LeaseRecord(
                boot, reign.term(), bus, peer, rules.killBefore(), dataDirectory, extended, reign.view());
    }

    @Override
    public String toString() {
        return begun ? "term " + reign.term() + ", Kafka route until " + bus + ", peer route until " + peer : "none";
    }
}
