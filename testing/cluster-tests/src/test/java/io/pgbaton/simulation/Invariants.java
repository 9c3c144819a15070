package io.pgbaton.simulation;

import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.agent.decide.Repair;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.node.AgentEnvironment;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.postgres.Wal;
import io.pgbaton.simulation.runtime.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Checks the safety invariants at every instant: at most one writable server, one primary per term, no promotion
/// below a promise, and no loss of acknowledged commits beyond the documented limits.
public final class Invariants implements SimulatedPostgres.Listener, AgentEnvironment.Observer {

    private static final int MAX_TRACE_LINES = 20_000;

    private final Scheduler scheduler;
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final Map<Term, NodeId> promotedUnder = new HashMap<>();
    private final Map<NodeId, Long> excusedUntil = new HashMap<>();
    private final Map<NodeId, Integer> manualPromotions = new HashMap<>();
    private final Map<NodeId, Tail> rescue = new HashMap<>();
    private final Map<NodeId, PromoteCall> promoteCalls = new HashMap<>();
    private final LostCommits losses = new LostCommits(SimulationSettings.MAXIMUM_LAG);
    private final RequestedNodes requests = new RequestedNodes();
    private final WastedWork waste = new WastedWork();
    private final Supplier<ClusterView> view;
    private final Deque<String> traceLines = new ArrayDeque<>();
    /// The guard's maximum reaction time in nanoseconds.
    private final long guardMargin;
    private final boolean tracing;
    private boolean strict;
    private Optional<NodeId> lastWriter = Optional.empty();
    private BiConsumer<NodeId, Object> stepHook = (_, _) -> {};
    private long commits;
    private long confirmations;
    private long promotions;

    public Invariants(Scheduler scheduler, Supplier<ClusterView> view, SimulationSettings settings) {
        this.scheduler = scheduler;
        this.view = view;
        this.guardMargin = settings.leaseRules().killBefore() * 1_000_000;
        this.tracing = settings.tracing();
        this.strict = settings.options().synchronous().defaultRule().mode() == SynchronousRules.Mode.STRICT;
    }

    /// An agent's call of `pg_promote`, with the server incarnation that received it.
    private record PromoteCall(Term term, int incarnation, LostCommits.Cause cause) {}

    /// The WAL tail that a candidate fetched for its promotion under `term`, with its server's incarnation.
    private record Tail(Term term, Wal log, int incarnation) {}

    public void watch(SimulatedHost host) {
        hosts.add(host);
    }

    public long commits() {
        return commits;
    }

    /// Returns the number of commits that waited for standbys.
    public long confirmations() {
        return confirmations;
    }

    public long promotions() {
        return promotions;
    }

    /// Acknowledged commits that a new primary did not have.
    public long lostCommits() {
        return losses.commits();
    }

    /// Returns the number of promotions that lost commits.
    public long lossyPromotions() {
        return losses.lossy();
    }

    /// Returns how often an agent chose to clone a standby again.
    public long clones() {
        return waste.clones();
    }

    void decided(Decision.ViewChanged changed) {
        waste.decided(changed);
        requests.decided(changed.view(), lastWriter);
    }

    void submitted(RequestId id, Request.Wish wish) {
        requests.submitted(id, wish);
    }

    @Override
    public void repairing(SimulatedPostgres standby, SimulatedPostgres primary, Repair repair) {
        trace("agent " + standby.node(), "repair: " + repair);
        waste.repairing(standby, primary, repair);
    }

    @Override
    public void copyAbandoned(NodeId node, NodeId primary) {
        throw new Violation("R2: n" + node + " ended its copy of n" + primary + ", which is still the primary");
    }

    public List<String> traceLines() {
        return List.copyOf(traceLines);
    }

    /// Exempts a server from S1 until `until`, for cases that the rule does not cover.
    public void excuse(NodeId node, long until) {
        excusedUntil.merge(node, until, Math::max);
    }

    /// Records a manual `pg_promote` in this server incarnation. Once it is writable, the guard must stop it within
    /// its margin.
    public void promotedManually(NodeId node, int incarnation) {
        manualPromotions.put(node, incarnation);
    }

    /// Records that a server is the primary before pgbaton manages it.
    public void startsAsPrimary(NodeId node) {
        losses.registered(node, hostOf(node).server().files().wal);
        lastWriter = Optional.of(node);
    }

    /// Records that an administrator has changed the synchronous mode.
    public void synchronousModeChanged(SynchronousRules.Mode mode) {
        strict &= mode == SynchronousRules.Mode.STRICT;
        losses.protectCommits(mode != SynchronousRules.Mode.OFF);
    }

    /// Records that strict mode has taken effect on a running primary.
    public void strictModeBegan() {
        strict = true;
        losses.protectCommits(true);
    }

    /// Records that a node's data went back to `kept` without pgbaton's knowledge.
    public void dataReverted(NodeId node, Wal kept) {
        losses.reverted(node, kept);
    }

    /// Whether the node that last accepted writes still has all of them, so that it is a safe candidate.
    public boolean isLastWriterIntact() {
        return losses.isPrimaryIntact();
    }

    /// Records that an operator restored, upgraded or discarded a data directory.
    public void dataReplaced(NodeId node) {
        losses.replaced(node);
    }

    /// Records that a node's state directory or data directory was replaced with an older copy.
    public void stateOutdated(NodeId node) {
        waste.stateOutdated(node);
    }

    /// Runs after every event.
    public void check() {
        SimulatedHost writer = null;
        for (SimulatedHost host : hosts) {
            Wal target = host.server().files().target;
            if (target != null && host.server().files().wal != target) {
                throw new Violation("C1: " + host.node() + " replayed WAL beyond its recovery target");
            }
            if (!host.server().isWritable() || isExcused(host.node())) {
                continue;
            }
            if (writer != null) {
                throw new Violation("S1: " + writer.node() + " and " + host.node() + " accept writes at once");
            }
            writer = host;
        }
    }

    private boolean isExcused(NodeId node) {
        return !excusedUntil.isEmpty() && excusedUntil.getOrDefault(node, 0L) > scheduler.now();
    }

    public void trace(String source, String detail) {
        if (tracing) {
            traceLines.add(String.format("%10.4f %s %s", scheduler.now() / 1e9, source, detail));
            if (traceLines.size() > MAX_TRACE_LINES) {
                traceLines.remove();
            }
        }
    }

    /// Sets a hook that runs after an agent has chosen a step and before it executes the step.
    public void stepHook(BiConsumer<NodeId, Object> detail) {
        stepHook = detail;
    }

    @Override
    public void step(NodeId node, Object detail) {
        if (tracing) {
            trace("agent " + node, detail.toString());
        }
        if (detail instanceof PromotionStep.Abandon abandon && view.get().isPrimary(node)) {
            waste.abandoning(hostOf(node).server(), abandon);
        }
        // rule T2: the administrator has accepted the loss of commits and of synchronous standbys
        if (detail instanceof ClusterView accepted
                && accepted.isPrimary(node)
                && accepted.phase() instanceof Phase.Promoting promoting
                && promoting.cause() == Reason.EMERGENCY_PROMOTION) {
            strict = false;
            losses.acceptNextLoss();
        }
        stepHook.accept(node, detail);
    }

    @Override
    public void promoting(NodeId node, Term term, long basedOn) {
        promotions++;
        losses.promoting();
        promoteCalls.put(
                node, new PromoteCall(term, hostOf(node).server().program().incarnation(), causeOf(node, term)));
        NodeId other = promotedUnder.putIfAbsent(term, node);
        if (other != null && !other.equals(node)) {
            throw new Violation("two nodes are promoted under term " + term + ": " + other + " and " + node);
        }
        if (hostOf(node).server().files().target != null && !isRegistering(node)) {
            throw new Violation("C1: " + node + " is promoted during a point-in-time recovery without a registration");
        }
        NodeState standing = hostOf(node).disk().standing;
        if (!standing.mayPromote(term)) {
            throw new Violation("S2: " + node + " calls pg_promote under term " + term + ", having promised "
                    + standing.promised() + " and fenced " + standing.fenced());
        }
        trace("agent " + node, "calls pg_promote under term " + term);
    }

    private boolean isRegistering(NodeId node) {
        return view.get().isPrimary(node) && view.get().reign().held().isEmpty();
    }

    /// Classifies a promotion by the current view. One that the view does not describe is exempt from the lag
    /// limit.
    private LostCommits.Cause causeOf(NodeId node, Term term) {
        ClusterView now = view.get();
        if (isRegistering(node)) {
            return LostCommits.Cause.REGISTERED;
        }
        if (!now.term().equals(term) || !now.isPrimary(node) || !(now.phase() instanceof Phase.Promoting promoting)) {
            return LostCommits.Cause.REQUESTED;
        }
        if (promoting.cause() == Reason.LOSS_ACCEPTED || requests.acceptsLoss(promoting.switchover())) {
            return LostCommits.Cause.LOSS_ACCEPTED;
        }
        return requests.permitsLoss(promoting.switchover()) ? LostCommits.Cause.REQUESTED : LostCommits.Cause.AUTOMATIC;
    }

    @Override
    public void positionReported(NodeId node, long position) {
        losses.reported(node, position);
    }

    @Override
    public void rescued(NodeId node, NodeId source, Term term, Wal tail) {
        if (lastWriter.equals(Optional.of(source))) {
            rescue.put(
                    node, new Tail(term, tail, hostOf(node).server().program().incarnation()));
        }
    }

    @Override
    public void writable(NodeId node, boolean promoted) {
        SimulatedPostgres server = hostOf(node).server();
        Tail saved = rescue.remove(node);
        boolean byHandNow = Integer.valueOf(server.program().incarnation()).equals(manualPromotions.get(node));
        PromoteCall call = promoteCalls.remove(node);
        // a host that was suspended during the next election may complete an outdated promotion, which no node
        // follows
        if (promoted && call != null && call.cause() == LostCommits.Cause.REGISTERED) {
            losses.registered(node, server.files().wal);
        } else if (promoted
                && call != null
                && call.incarnation() == server.program().incarnation()
                && !view.get().term().isAbove(call.term())) {
            boolean withTail = saved != null
                    && saved.incarnation() == server.program().incarnation()
                    && saved.term().equals(call.term())
                    && call.cause() == LostCommits.Cause.AUTOMATIC;
            losses.promoted(node, server.files().wal, withTail ? LostCommits.Cause.AUTOMATIC_WITH_TAIL : call.cause());
        }
        if (call != null) {
            lastWriter = Optional.of(node);
        }
        if (byHandNow) {
            excuse(node, scheduler.now() + guardMargin);
            if (call == null) {
                losses.promotedManually(server.files().wal);
            }
        }
        if (promoted
                && saved != null
                && saved.incarnation() == server.program().incarnation()
                && !server.files().wal.contains(saved.log())) {
            throw new Violation("F5a: " + node + " fetched the old primary's tail up to "
                    + saved.log().end()
                    + " and was promoted without it, at " + server.files().wal.end());
        }
        trace("server " + node, promoted ? "is promoted, timeline " + server.files().timeline : "STARTS WRITABLE");
    }

    @Override
    public void committed(NodeId node, Wal record, boolean confirmed) {
        if (strict && !confirmed && !isExcused(node)) {
            throw new Violation("S3: n" + node + " acknowledged a commit without a standby in strict mode");
        }
        commits++;
        confirmations += confirmed ? 1 : 0;
        losses.committed(node, record, confirmed);
    }

    @Override
    public void connectionLost(NodeId node) {
        trace("server " + node, "is down");
        hosts.stream()
                .filter(host -> host.node().equals(node))
                .forEach(host -> host.agent().onWatchConnectionLost());
    }

    private SimulatedHost hostOf(NodeId node) {
        return hosts.stream()
                .filter(host -> host.node().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
