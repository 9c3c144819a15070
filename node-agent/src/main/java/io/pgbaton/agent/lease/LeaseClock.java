package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.policy.PolicyOverrides;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks how long this node may accept writes (rules L1 to L3). It is immutable: each event returns a new
/// instance. The caller supplies all times, in whole milliseconds of a monotonic clock that includes suspended
/// time. To be safe, the caller rounds send times down and `now` up.
///
/// A lease has three stages:
///
/// - *None*: there is no term.
/// - *Candidate*: there is a term but no lease. Only a claim that is read back or the consent of rule T1 starts
///   the lease; acknowledgements and grants do not.
/// - *Begun*: valid until the deadline of either route. Once both have passed, nothing renews it, and [#none]
///   follows after the node has fenced itself.
///
/// Each route has its own deadline, and one never extends the other (rule L1): an acknowledgement applies only
/// while the Kafka route is valid. A third deadline, the extension, comes from a majority of the voters (rule L8)
/// or from running standalone (rule L9).
public final class LeaseClock {

    /// The value of a deadline that was never set.
    public static final long NEVER = 0;

    private final LeaseRules configured;
    private final LeaseRules rules;
    private final Leadership leadership;
    private final boolean begun;
    private final long kafka;
    private final long peer;
    private final long extended;
    private final Map<String, Long> claims;
    private final ReceivedGrants granted;

    /// The term in which the node is primary, the view version that it has adopted, and that view's voters and policy.
    public record Leadership(Term term, long view, Voters voters, PolicyOverrides policy) {

        public Leadership(Term term, long view, Voters voters) {
            this(term, view, voters, PolicyOverrides.NONE);
        }

        /// Creates an instance without a grace period.
        public Leadership(Term term, long view, Set<NodeId> standbys) {
            this(term, view, new Voters(standbys, Set.of(), 0, false));
        }

        public static Leadership of(ClusterView view, NodeId self) {
            return of(view.term(), view, self);
        }

        public static Leadership of(Term term, ClusterView view, NodeId self) {
            return new Leadership(
                    term, view.version(), Voters.of(view, self), view.policy().overrides());
        }
    }

    /// The term and send time of a heartbeat in flight.
    public record SentHeartbeat(Term term, long sentAt) {}

    /// A grant request in flight to one follower (rule L2). `length` is the lease that the follower has
    /// confirmed, or zero for the configured one.
    public record SentGrantRequest(NodeId from, Term term, long sentAt, long length) {

        public SentGrantRequest(NodeId from, Term term, long sentAt) {
            this(from, term, sentAt, 0);
        }
    }

    private LeaseClock(
            LeaseRules configured,
            LeaseRules rules,
            Leadership leadership,
            Deadlines deadlines,
            Map<String, Long> claims,
            ReceivedGrants granted) {
        this.configured = configured;
        this.rules = rules;
        this.leadership = leadership;
        this.begun = deadlines.begun();
        this.kafka = deadlines.kafka();
        this.peer = deadlines.peer();
        this.extended = deadlines.extended();
        this.claims = Map.copyOf(claims);
        this.granted = granted;
    }

    private record Deadlines(boolean begun, long kafka, long peer, long extended) {

        static final Deadlines NOTHING = new Deadlines(false, NEVER, NEVER, NEVER);
    }

    /// Returns the state of a node that neither holds nor seeks a lease.
    public static LeaseClock none(LeaseRules rules) {
        return new LeaseClock(
                rules,
                rules,
                new Leadership(Term.NONE, 0, Voters.NONE),
                Deadlines.NOTHING,
                Map.of(),
                ReceivedGrants.NONE);
    }

    /// Resumes with the deadlines of `stored` (rule L7). Requests in flight are forgotten, and the view is adopted
    /// again from the decision log.
    public static LeaseClock resumed(LeaseRules rules, LeaseRecord stored) {
        Deadlines deadlines = new Deadlines(true, stored.bus(), stored.peer(), stored.extended());
        // The guard's margin is a tenth of the shortest length that the lease has had.
        LeaseRules active = stored.length() == 0
                ? rules
                : rules.withLength(10 * stored.killBefore()).withLength(stored.length());
        return new LeaseClock(
                        rules,
                        active,
                        new Leadership(stored.term(), 0, Voters.NONE),
                        deadlines,
                        Map.of(),
                        ReceivedGrants.NONE)
                .excusing(stored.excused());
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
    public LeaseClock lead(Leadership next, long now) {
        LeaseRules active = rules.withLength(next.policy().leaseMillis(configured.length()));
        if (next.term().isAbove(leadership.term())) {
            Deadlines kept = isValid(now) ? deadlines() : Deadlines.NOTHING;
            return new LeaseClock(
                    configured,
                    active,
                    next,
                    kept,
                    Map.of(),
                    isValid(now) ? granted.retaining(next.voters()).with(ExcusedStandbys.NONE) : ReceivedGrants.NONE);
        }
        boolean newer = next.term().equals(leadership.term()) && next.view() > leadership.view();
        return newer
                ? new LeaseClock(configured, active, next, deadlines(), claims, granted.retaining(next.voters()))
                : this;
    }

    /// Ends the lease after a fence (rules L3, L4). Responses still in flight have no effect.
    public LeaseClock ended() {
        return none(configured);
    }

    /// Applies Kafka's acknowledgement of a heartbeat (rule L1).
    public LeaseClock acknowledged(SentHeartbeat heartbeat, long now) {
        boolean applies = heartbeat.term().equals(leadership.term()) && kafkaRouteValid(now);
        return applies ? deadlines(new Deadlines(true, later(kafka, heartbeat.sentAt()), peer, extended)) : this;
    }

    /// Records that a claim was sent (rule L1c). `sentAt` is taken before sending.
    public LeaseClock claimSent(String nonce, long sentAt) {
        Map<String, Long> all = new HashMap<>(claims);
        // Older claims cannot start a lease.
        all.values().removeIf(sent -> sentAt - sent >= rules.length());
        all.put(nonce, sentAt);
        return new LeaseClock(configured, rules, leadership, deadlines(), all, granted);
    }

    /// Applies this node's claim when it is read back (rule L1c). `valid` means that at that point the decision log
    /// still names this node as primary of this term, with no open election (`DecisionLog.upholds`). A claim has no
    /// effect if this agent process did not send it, if it is read too late, or if the lease has expired.
    public LeaseClock claimRead(String nonce, boolean valid, long now) {
        Long sentAt = claims.get(nonce);
        if (sentAt == null) {
            return this;
        }
        Map<String, Long> others = new HashMap<>(claims);
        others.remove(nonce);
        boolean begins = valid && now < sentAt + rules.length() && (!begun || isValid(now));
        Deadlines next = begins ? new Deadlines(true, later(kafka, sentAt), peer, extended) : deadlines();
        return new LeaseClock(configured, rules, leadership, next, begins ? Map.of() : others, granted);
    }

    /// Starts the lease of a provisional term, for which the consent of every required node counts as its grant (rule
    /// T1). `sentAt` precedes all of those requests.
    public LeaseClock consented(Term term, long sentAt, long now) {
        long until = sentAt + Math.min(rules.length(), configured.length());
        Voters voters = leadership.voters();
        boolean begins = !begun
                && term.equals(term())
                && now < (sentAt + until) / 2
                && (voters.standalone() || !voters.standbys().isEmpty());
        return begins ? deadlines(new Deadlines(true, NEVER, until, NEVER)) : this;
    }

    /// Applies a follower's grant (rule L2). The peer route is valid until L after the earliest of the followers'
    /// latest granted requests. It can extend a lease but never start one. Every standby of the most recently
    /// adopted view must have granted (rule M1).
    ///
    /// A `vote` also counts toward a majority, which extends the lease in the same way, but by at most the grace
    /// period after the last full renewal has expired (rule L8).
    public LeaseClock granted(SentGrantRequest request, boolean vote, long now) {
        Voters voters = leadership.voters();
        if (!request.term().equals(leadership.term()) || !voters.all().contains(request.from()) || !isValid(now)) {
            return this;
        }
        long length = Math.min(rules.length(), request.length() == 0 ? configured.length() : request.length());
        ReceivedGrants all = granted.with(request.from(), request.sentAt() + length, vote);
        long full = voters.unanimousUntil(all.granted())
                .map(until -> Math.max(peer, until))
                .orElse(peer);
        long limit = Math.max(kafka, full) + voters.graceMillis();
        long majority = voters.majorityUntil(all.votes())
                .map(until -> Math.min(until, limit))
                .orElse(NEVER);
        return new LeaseClock(
                configured,
                rules,
                leadership,
                new Deadlines(begun, kafka, full, Math.max(extended, majority)),
                claims,
                all);
    }

    /// Extends the lease as far as it needs no request: for a standalone primary (rule L9), and with the grants of
    /// excused standbys (rule L13). `from` is the current time, rounded down.
    public LeaseClock extendedAlone(long from, long now) {
        LeaseClock next = leadership.voters().standalone() && isValid(now)
                ? deadlines(new Deadlines(true, kafka, peer, later(extended, from)))
                : this;
        for (NodeId standby : granted.excused().nodes()) {
            next = next.granted(new SentGrantRequest(standby, term(), from, rules.length()), true, now);
        }
        return next;
    }

    /// Applies the notice of absence in a response, or the lack of one (rule L13).
    public LeaseClock noticed(SentGrantRequest request, Absence.@Nullable Notice notice, long now) {
        return request.term().equals(term()) && leadership.voters().standbys().contains(request.from())
                ? with(granted.excused().after(request, notice, now))
                : this;
    }

    /// Returns the primary's part of rule L13 for the next request. `inFile` are the excused standbys of the lease
    /// file.
    public Absence.Query absenceQuery(NodeId voter, Set<NodeId> inFile, long now) {
        return granted.excused().queryFor(voter, rules.isOverdue(kafka, now), inFile);
    }

    LeaseClock excusing(Set<NodeId> standbys) {
        return with(new ExcusedStandbys(standbys, Map.of()));
    }

    private LeaseClock with(ExcusedStandbys excused) {
        return new LeaseClock(configured, rules, leadership, deadlines(), claims, granted.with(excused));
    }

    /// Takes over the renewals of another process on this host (rule L12). `other` must be from this boot.
    public LeaseClock merged(LeaseRecord other) {
        return begun && other.term().equals(leadership.term())
                ? deadlines(new Deadlines(
                        true,
                        Math.max(kafka, other.bus()),
                        Math.max(peer, other.peer()),
                        Math.max(extended, other.extended())))
                : this;
    }

    private long later(long deadline, long sentAt) {
        return Math.max(deadline, sentAt + rules.length());
    }

    private Deadlines deadlines() {
        return new Deadlines(begun, kafka, peer, extended);
    }

    private LeaseClock deadlines(Deadlines next) {
        return new LeaseClock(configured, rules, leadership, next, claims, granted);
    }

    public LeaseRules rules() {
        return rules;
    }

    /// Returns the term, or [Term#NONE] if the node neither holds nor seeks a lease.
    public Term term() {
        return leadership.term();
    }

    public Leadership leadership() {
        return leadership;
    }

    /// Whether this node is the designated primary of a term, with or without a lease.
    public boolean leads() {
        return leadership.term().isAbove(Term.NONE);
    }

    /// Whether a valid claim has started the lease. Remains true after expiry, until [#ended] is called.
    public boolean begun() {
        return begun;
    }

    public boolean kafkaRouteValid(long now) {
        return begun && now < kafka;
    }

    public boolean peerRouteValid(long now) {
        return begun && now < peer;
    }

    public boolean isValid(long now) {
        return now < until() && begun;
    }

    /// Returns the deadline of the Kafka route, or [#NEVER].
    public long kafkaUntil() {
        return kafka;
    }

    public long peerUntil() {
        return peer;
    }

    /// Returns the deadline of the lease, which is the latest of the three.
    public long until() {
        return Math.max(Math.max(kafka, peer), extended);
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
    public long fastShutdownMillis(long now) {
        return Math.clamp(until() - rules.killBefore() - now, 0, rules.fastShutdownTimeout());
    }

    /// Whether to send a claim (rule L1c), either to start the lease or to restore an expired Kafka route while the
    /// lease is valid. False while the previous claim may still be read back.
    public boolean claimDue(long now) {
        boolean wanted = leads() && (begun ? isValid(now) && !kafkaRouteValid(now) : true);
        return wanted && claims.values().stream().allMatch(sent -> now - sent >= rules.claimRetryInterval());
    }

    /// Whether a standby has missed two grant requests, so that the primary's position must go to the decision log
    /// (rule F5b).
    public boolean lacksPeerContact(long now) {
        return isValid(now)
                && !leadership.voters().standbys().isEmpty()
                && peer - rules.length() < now - 2 * rules.heartbeat();
    }

    /// Returns the nodes to request grants from, one request at a time each. Empty without a valid lease.
    public Set<NodeId> grantsWanted(long now) {
        return isValid(now) ? leadership.voters().all() : Set.of();
    }

    /// Returns the content of the lease file (rules L6, L7). The lease must have begun.
    public LeaseRecord record(String boot, String dataDirectory) {
        if (!begun) {
            throw new IllegalStateException("a lease that has not begun has no record");
        }
        return new LeaseRecord(
                boot,
                leadership.term(),
                kafka,
                peer,
                rules.killBefore(),
                dataDirectory,
                extended,
                leadership.view(),
                rules.equals(configured) ? 0 : rules.length(),
                granted.excused().nodes());
    }

    @Override
    public String toString() {
        return begun
                ? "term " + leadership.term() + ", Kafka route until " + kafka + ", peer route until " + peer
                : "none";
    }
}
