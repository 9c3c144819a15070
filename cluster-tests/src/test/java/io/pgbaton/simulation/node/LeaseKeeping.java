package io.pgbaton.simulation.node;

import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.LeaseAfterRestart;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.lease.Standing;
import io.pgbaton.agent.moves.DecisionLog;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.simulation.bus.BusLink;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.time.Program;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Connects the pure [LeaseClock] and [Grants] to the simulation: heartbeat acknowledgments, claims, grants and the
/// lease file.
final class LeaseKeeping {

    private static final long MILLION = 1_000_000L;
    private static final long ROUND = 50;
    private static final long PEER_PATIENCE = 600;
    private static final long PATIENCE = 1_500 * MILLION;

    private final AgentEnvironment around;
    private final SimulatedAgent agent;
    private final Program program;
    private final LeaseRules rules;
    private final Map<NodeId, Long> asking = new HashMap<>();
    private LeaseClock clock;
    private Grants grants;
    private long nonces;
    private boolean promising;
    private @Nullable PrimaryPosition published;
    private long publishedAt;

    LeaseKeeping(AgentEnvironment around, SimulatedAgent agent, Program program) {
        this.around = around;
        this.agent = agent;
        this.program = program;
        this.rules = around.self().rules();
        this.clock = LeaseClock.none(rules);
        this.grants =
                around.world().mutations().has(Mutation.FORGET_GRANT) ? Grants.NONE : Grants.atStart(rules, now());
    }

    /// Returns the time in milliseconds, rounded up so that it is never early.
    long now() {
        return (program.clock().nanos() + MILLION - 1) / MILLION;
    }

    /// Returns the time in milliseconds, rounded down.
    private long sending() {
        return program.clock().nanos() / MILLION;
    }

    LeaseClock clock() {
        return clock;
    }

    Grants grants() {
        return grants;
    }

    /// Rule L7: evaluates the lease file after a restart, and returns the term to fence, or `Term.NONE`.
    Term resume(Standing standing) {
        Optional<String> text = Optional.ofNullable(around.host().disk().lease).map(LeaseRecord::text);
        return switch (LeaseAfterRestart.from(text, standing, rules, boot(), now())) {
            case LeaseAfterRestart.NoLease _ -> Term.NONE;
            case LeaseAfterRestart.GoesOn goesOn -> {
                ClusterView stored = around.host().disk().view;
                clock = stored == null ? goesOn.lease() : goesOn.under(stored, now());
                yield Term.NONE;
            }
            case LeaseAfterRestart.Fence(Term term, String _) -> term;
        };
    }

    private String boot() {
        return "boot-" + around.host().disk().booted;
    }

    /// Stores the view for a restart, before a heartbeat reports it.
    void keep(ClusterView view) {
        if (!around.host().disk().full) {
            around.host().disk().view = view;
        }
    }

    void lead(ClusterView view) {
        clock = clock.lead(LeaseClock.Reign.of(view, around.self().node()), now());
    }

    void ended() {
        clock = clock.ended();
        around.host().disk().lease = null;
    }

    /// Runs periodically, independent of any move in progress. It sends due claims, requests grants, and fences
    /// when the lease expires.
    void round() {
        if (clock.claimDue(now()) || isPositionDue()) {
            claim();
        }
        if (agent.isInForce()) {
            clock = clock.extendedAlone(sending(), now());
        }
        // sorted: the order of an immutable set differs from one run of the JVM to the next
        clock.grantsWanted(now()).stream().sorted().forEach(this::askFor);
        if (clock.fenceDue(now())) {
            agent.lapsed(clock.term());
        }
        keepFile();
        program.after(ROUND * MILLION, this::round);
    }

    private boolean isPositionDue() {
        PrimaryPosition position = agent.memory().position();
        return position != null
                && position.supersedes(published)
                && clock.lacksPeerContact(now())
                && now() - publishedAt >= rules.claimPatience();
    }

    private void claim() {
        PrimaryPosition position = clock.begun() ? agent.memory().position() : null;
        String nonce = around.self().node() + "/" + program.life() + "/" + ++nonces;
        DecisionLog log = agent.log();
        Decision.Claim claim = new Decision.Claim(
                around.self().cluster(),
                log.view().version(),
                clock.term(),
                around.self().node(),
                nonce,
                around.world().mutations().has(Mutation.POSITION_NOT_CLAIMED) ? null : position);
        if (!log.upholds(claim)) {
            return;
        }
        clock = clock.claimSent(nonce, sending());
        published = position;
        publishedAt = sending();
        around.world().notices().step(around.self().node(), claim);
        BusLink wire = around.host().wire();
        program.then(() -> wire.deliver(() -> wire.bus().decisions().append(claim), PATIENCE, _ -> {}));
    }

    /// Rule L1c: handles a claim read from the decision log. `before` is the state of that log before the claim.
    void read(Decision.Claim claim, DecisionLog before) {
        if (claim.node().equals(around.self().node())) {
            clock = clock.claimRead(claim.nonce(), before.upholds(claim), now());
            keepFile();
            agent.ring();
        }
    }

    /// Returns the lease renewal that a heartbeat sent at this moment would earn.
    LeaseClock.Beat beat(Term acting) {
        return new LeaseClock.Beat(acting, sending());
    }

    void acknowledged(LeaseClock.Beat beat) {
        if (around.world().mutations().has(Mutation.FIRST_ACK) && clock.leads() && !clock.begun()) {
            clock = clock.claimSent("none", beat.sentAt()).claimRead("none", true, beat.sentAt());
        }
        if (agent.isInForce()) {
            clock = clock.acknowledged(beat, acknowledgedAt(beat));
        }
        keepFile();
        if (!clock.begun()) {
            return;
        }
        agent.ring();
    }

    private long acknowledgedAt(LeaseClock.Beat beat) {
        boolean late = around.world().mutations().has(Mutation.LATE_ACK);
        boolean mixed = around.world().mutations().has(Mutation.MIX_ROUTES) && clock.holds(now());
        return late || mixed ? Math.min(beat.sentAt(), clock.busUntil() - 1) : now();
    }

    /// Rewrites the lease file, which the guard reads, when it is stale.
    void keepFile() {
        if (!clock.begun() || !clock.holds(now())) {
            return;
        }
        LeaseRecord next = clock.record(boot(), "data");
        LeaseRecord written = around.host().disk().lease;
        if (written == null || written.isStale(next, rules)) {
            writeFile(next, () -> {}, () -> {});
        }
    }

    /// Writes the lease file unconditionally before `pg_promote` (rule L6).
    void writeFile(Runnable done) {
        if (clock.begun()) {
            writeFile(clock.record(boot(), "data"), done, program::kill);
        } else {
            done.run();
        }
    }

    private void writeFile(LeaseRecord next, Runnable done, Runnable failed) {
        NodeDisk disk = around.host().disk();
        program.after(disk.slowness, () -> {
            if (disk.full) {
                failed.run();
                return;
            }
            if (clock.begun() && clock.term().equals(next.term())) {
                disk.lease = next;
            }
            done.run();
        });
    }

    private void askFor(NodeId follower) {
        long sent = sending();
        Long last = asking.get(follower);
        if (last != null && sent - last < Math.min(PEER_PATIENCE, rules.heartbeat())) {
            return;
        }
        asking.put(follower, sent);
        LeaseClock.GrantAsked asked = new LeaseClock.GrantAsked(follower, clock.term(), sent);
        Grants.Request request = new Grants.Request(
                clock.term(), clock.reign().view(), around.self().node());
        PrimaryPosition position = agent.memory().position();
        String there = around.world().peers().place(follower);
        around.world().network().sendOnce(around.host().place(), there, () -> {
            AgentEnvironment.Grantor peer = around.world().peers().grantor(follower);
            if (peer != null) {
                peer.asked(request, position, reply -> answerFrom(there, asked, reply));
            }
        });
    }

    private void answerFrom(String there, LeaseClock.GrantAsked asked, AgentEnvironment.Grantor.Reply reply) {
        around.world().network().sendOnce(there, around.host().place(), program.taking(() -> {
            asking.remove(asked.from());
            if (reply != AgentEnvironment.Grantor.Reply.REFUSED) {
                clock = clock.granted(asked, reply == AgentEnvironment.Grantor.Reply.VOTE, now());
                keepFile();
            }
        }));
    }

    /// Abandons a lease that has not started yet, because of another promotion or a promise.
    void standBack() {
        clock = clock.begun() ? clock : clock.ended();
    }

    /// A promise and a grant exclude each other, so grant requests are refused while a promise is being written.
    void promising(boolean now) {
        promising = now;
    }

    /// Handles another node's grant request.
    boolean grant(Grants.Request request, Standing standing) {
        if (promising || !agent.isInForce()) {
            return false;
        }
        Grants.Answer answer = grants.asked(request, standing, clock.leads(), rules, now());
        grants = answer.remembered();
        return answer.granted();
    }
}
