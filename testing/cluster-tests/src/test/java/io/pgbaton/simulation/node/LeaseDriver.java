package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.lease.Absence;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.LeaseAfterRestart;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.kafka.KafkaLink;
import io.pgbaton.simulation.runtime.Program;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Connects the pure [LeaseClock] and [Grants] to the simulation: heartbeat acknowledgments, claims, grants and the
/// lease file.
final class LeaseDriver {

    private static final long MILLION = 1_000_000L;
    private static final long ROUND = 50;
    private static final long PEER_TIMEOUT = 600;
    private static final long CLAIM_TIMEOUT = 1_500 * MILLION;

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final Program program;
    private final LeaseRules rules;
    private final Map<NodeId, Long> grantRequestedAt = new HashMap<>();
    private final long startedAt;
    private LeaseClock clock;
    private Grants grants;
    private long nonces;
    private boolean promising;
    private @Nullable PrimaryPosition published;
    private long publishedAt;

    LeaseDriver(AgentEnvironment env, SimulatedAgent agent, Program program) {
        this.env = env;
        this.agent = agent;
        this.program = program;
        this.rules = env.self().rules();
        this.clock = LeaseClock.none(rules);
        this.startedAt = now();
        this.grants = env.world().mutations().has(Mutation.FORGET_GRANT) ? Grants.NONE : Grants.atStart(rules, now());
    }

    /// Returns the time in milliseconds, rounded up so that it is never early.
    long now() {
        return (program.clock().nanos() + MILLION - 1) / MILLION;
    }

    /// Returns the time in milliseconds, rounded down.
    private long sendTime() {
        return program.clock().nanos() / MILLION;
    }

    LeaseClock clock() {
        LeaseRecord kept = env.host().disk().kept;
        if (kept != null && kept.until() > clock.until() && kept.boot().equals(boot())) {
            clock = clock.merged(kept);
        }
        return clock;
    }

    Grants grants() {
        Mutations mutations = env.world().mutations();
        return !agent.isCaughtUp()
                        || mutations.has(Mutation.FORGET_GRANT)
                        || mutations.has(Mutation.CONFIGURED_GRANT_AT_START)
                ? grants
                : grants.coveringStart(startedAt, rules, agent.log().view());
    }

    /// Rule L7: evaluates the lease file after a restart, and returns the term to fence, or `Term.NONE`.
    Term resume(NodeState standing) {
        Optional<String> text = Optional.ofNullable(env.host().disk().lease)
                .map(env.host().disk()::withRenewals)
                .map(LeaseRecord::format);
        return switch (LeaseAfterRestart.from(text, standing, rules, boot(), now())) {
            case LeaseAfterRestart.NoLease _ -> Term.NONE;
            case LeaseAfterRestart.Resumed goesOn -> {
                ClusterView stored = env.host().disk().view;
                clock = stored == null ? goesOn.lease() : goesOn.withView(stored, now());
                yield Term.NONE;
            }
            case LeaseAfterRestart.Fence(Term term, String _) -> term;
        };
    }

    private String boot() {
        return env.host().disk().boot();
    }

    /// Stores the view for a restart, before a heartbeat reports it.
    void storeView(ClusterView view) {
        if (!env.host().disk().full) {
            env.host().disk().view = view;
        }
    }

    void lead(ClusterView view) {
        LeaseClock.Leadership next = LeaseClock.Leadership.of(view, env.self().node());
        clock = clock().lead(
                        env.host().disk().earlierRelease
                                ? new LeaseClock.Leadership(next.term(), next.view(), next.voters())
                                : next,
                        now());
    }

    void ended() {
        clock = clock.ended();
        env.host().disk().lease = null;
    }

    /// Runs periodically, independent of any move in progress. It sends due claims, requests grants, and fences
    /// when the lease expires.
    void round() {
        if (clock().claimDue(now()) || isPositionDue()) {
            claim();
        }
        if (agent.isRegistered()) {
            clock = clock.extendedAlone(sendTime(), now());
        }
        // sorted: the order of an immutable set differs from one run of the JVM to the next
        clock.grantsWanted(now()).stream().sorted().forEach(this::requestGrant);
        if (clock.fenceDue(now())) {
            agent.lapsed(clock.term());
        }
        refreshFile();
        program.after(ROUND * MILLION, this::round);
    }

    private boolean isPositionDue() {
        PrimaryPosition position = agent.memory().position();
        return position != null
                && position.supersedes(published)
                && clock.lacksPeerContact(now())
                && now() - publishedAt >= rules.claimRetryInterval();
    }

    private void claim() {
        PrimaryPosition position = clock.begun() ? agent.memory().position() : null;
        String nonce = env.self().node() + "/" + program.incarnation() + "/" + ++nonces;
        DecisionLog log = agent.log();
        Decision.Claim claim = new Decision.Claim(
                env.self().cluster(),
                log.view().version(),
                clock.term(),
                env.self().node(),
                nonce,
                env.world().mutations().has(Mutation.POSITION_NOT_CLAIMED) ? null : position);
        if (!log.upholds(claim)) {
            return;
        }
        clock = clock.claimSent(nonce, sendTime());
        published = position;
        publishedAt = sendTime();
        env.world().observer().step(env.self().node(), claim);
        KafkaLink link = env.host().link();
        program.then(() -> link.deliver(() -> link.kafka().decisions().append(claim), CLAIM_TIMEOUT, _ -> {}));
    }

    /// Rule L1c: handles a claim read from the decision log. `before` is the state of that log before the claim.
    void read(Decision.Claim claim, DecisionLog before) {
        if (claim.node().equals(env.self().node())) {
            clock = clock.claimRead(claim.nonce(), before.upholds(claim), now());
            refreshFile();
            agent.wake();
        }
    }

    /// Returns the lease renewal that a heartbeat sent at this moment would earn.
    LeaseClock.SentHeartbeat beat(Term acting) {
        return new LeaseClock.SentHeartbeat(acting, sendTime());
    }

    void acknowledged(LeaseClock.SentHeartbeat beat) {
        if (env.world().mutations().has(Mutation.FIRST_ACK) && clock.leads() && !clock.begun()) {
            clock = clock.claimSent("none", beat.sentAt()).claimRead("none", true, beat.sentAt());
        }
        if (agent.isRegistered()) {
            clock = clock.acknowledged(beat, acknowledgedAt(beat));
        }
        refreshFile();
        if (!clock.begun()) {
            return;
        }
        agent.wake();
    }

    private long acknowledgedAt(LeaseClock.SentHeartbeat beat) {
        boolean late = env.world().mutations().has(Mutation.LATE_ACK);
        boolean mixed = env.world().mutations().has(Mutation.MIX_ROUTES) && clock.isValid(now());
        return late || mixed ? Math.min(beat.sentAt(), clock.kafkaUntil() - 1) : now();
    }

    /// Rewrites the lease file, which the guard reads, when it is stale.
    void refreshFile() {
        if (!clock.begun() || !clock.isValid(now())) {
            return;
        }
        LeaseRecord next = clock.record(boot(), "data");
        LeaseRecord written = env.host().disk().lease;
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
        NodeDisk disk = env.host().disk();
        program.after(disk.writeLatency, () -> {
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

    private void requestGrant(NodeId follower) {
        long sent = sendTime();
        Long last = grantRequestedAt.get(follower);
        if (last != null && sent - last < Math.min(PEER_TIMEOUT, rules.heartbeat())) {
            return;
        }
        grantRequestedAt.put(follower, sent);
        LeaseClock.SentGrantRequest asked = new LeaseClock.SentGrantRequest(
                follower, clock.term(), sent, clock.rules().length());
        Grants.Request request = new Grants.Request(
                clock.term(),
                clock.leadership().view(),
                env.self().node(),
                env.world().mutations().has(Mutation.CONFIGURED_GRANT) ? 0 : asked.length());
        PrimaryPosition position = agent.memory().position();
        String peerAddress = env.world().peers().address(follower);
        LeaseRecord file = env.host().disk().lease;
        Absence.Query query = clock.absenceQuery(follower, file == null ? Set.of() : file.excused(), now());
        env.world().network().sendOnce(env.host().address(), peerAddress, () -> {
            AgentEnvironment.Grantor peer = env.world().peers().grantor(follower);
            if (peer != null) {
                peer.onGrantRequest(
                        request,
                        position,
                        reply -> onGrantResponse(
                                peerAddress,
                                asked,
                                reply,
                                reply != AgentEnvironment.Grantor.Reply.REFUSED
                                                && peer instanceof SimulatedAgent standby
                                                && !env.host().disk().earlierRelease
                                        ? standby.lease().notice(request, query)
                                        : null));
            }
        });
    }

    private void onGrantResponse(
            String peerAddress,
            LeaseClock.SentGrantRequest asked,
            AgentEnvironment.Grantor.Reply reply,
            Absence.@Nullable Notice notice) {
        env.world().network().sendOnce(peerAddress, env.host().address(), program.callback(() -> {
            grantRequestedAt.remove(asked.from());
            clock = clock.noticed(asked, env.world().mutations().has(Mutation.NO_ABSENCE) ? null : notice, now());
            if (reply != AgentEnvironment.Grantor.Reply.REFUSED) {
                clock = clock.granted(asked, reply == AgentEnvironment.Grantor.Reply.VOTE, now());
                refreshFile();
            }
        }));
    }

    /// Abandons a lease that has not started yet, because of another promotion or a promise.
    void abandonUnstartedLease() {
        clock = clock.begun() ? clock : clock.ended();
    }

    /// A promise and a grant exclude each other, so grant requests are refused while a promise is being written.
    void promising(boolean now) {
        promising = now;
    }

    /// Handles another node's grant request.
    boolean grant(Grants.Request request, NodeState standing) {
        if (promising || !agent.isRegistered()) {
            return false;
        }
        Grants.Response answer = grants.evaluate(request, standing, clock.leads(), rules, now());
        grants = answer.updated();
        return answer.granted();
    }

    private Absence.@Nullable Notice notice(Grants.Request request, Absence.Query query) {
        NodeDisk disk = env.host().disk();
        if (disk.full || promising || agent.standing().promised().isAbove(request.term())) {
            return null;
        }
        disk.absence = Absence.after(disk.absence, request, query, agent.isStopping(), program.incarnation());
        return disk.absence
                .flatMap(absence -> absence.noticeFor(request, program.incarnation()))
                .orElse(null);
    }

    boolean isExcused() {
        return env.host()
                .disk()
                .absence
                .filter(absence -> absence.binds(agent.standing(), agent.log().view()))
                .isPresent();
    }

    boolean isPromising() {
        return promising;
    }

    void consented(Term term, long sentAt) {
        clock = clock.consented(term, sentAt, now());
    }
}
