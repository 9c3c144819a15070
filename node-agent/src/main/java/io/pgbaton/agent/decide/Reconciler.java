package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import java.util.Objects;
import java.util.Optional;

/// Chooses the next move as a pure function of the situation. An agent that has restarted or missed a command
/// therefore reaches the same state as one that has not.
public final class Reconciler {

    /// How long a standby may be detached before the agent tries to rejoin it.
    private static final long DETACHED_TIMEOUT_MILLIS = 5_000;

    /// How long recovery may wait for a WAL segment before the agent checks whether the upstream has it.
    private static final long MISSING_WAL_TIMEOUT_MILLIS = 15_000;

    private final MoveSituation situation;
    private final DecisionLog log;
    private final ClusterView view;
    private final NodeState state;
    private final FenceRules fences;
    private final ServiceRules services;

    private Reconciler(MoveSituation situation) {
        this.situation = situation;
        this.log = situation.log();
        this.view = log.view();
        this.state = situation.state();
        this.fences = new FenceRules(situation);
        this.services = new ServiceRules(situation);
    }

    public static Move next(MoveSituation situation) {
        if (situation.mode() == NodeMode.WAITING_FOR_PATRONI) {
            return new Move.Stay("Patroni is running; waiting for it to stop");
        }
        Move move = DetachRules.next(situation).orElseGet(() -> new Reconciler(situation).next());
        return situation.stopping() ? ShutdownRules.restrict(move) : move;
    }

    private Move next() {
        // Lease expiry comes first and does not depend on the decision log.
        Optional<Move> expired = fences.leaseExpired();
        if (expired.isPresent()) {
            return expired.get();
        }
        if (!situation.history().caughtUp()) {
            return new OfflineRules(situation)
                    .next()
                    .orElse(new Move.Stay("waiting to catch up with the decision log"));
        }
        Optional<Move> first = new IdentityRules(situation)
                .refuse()
                .or(this::promiseWithoutServer)
                .or(() -> CopyRules.requestedReinit(log))
                .or(new RestoreRules(situation)::hold);
        if (first.isPresent()) {
            return first.get();
        }
        return switch (situation.server().state()) {
            case NO_DATA -> fences.withoutData().orElseGet(this::withoutData);
            case REBUILDING -> new Move.Stay("the data directory is being rebuilt");
            case STOPPED, CRASHED -> whileDown();
            case STARTING -> whileStarting();
            case STOPPING -> new Move.Stay("PostgreSQL is starting or stopping");
            case HUNG -> whileHung();
            case RUNNING -> situation.server().is(Role.PRIMARY) ? whileWritable() : whileStandby();
        };
    }

    /// Promises although the server is not running (rule F4). The node cannot be elected, but after promising it
    /// stops granting the old primary's lease (rule L2), and its heartbeat reports that. It waits until its last
    /// grant has expired (rule F3).
    private Optional<Move> promiseWithoutServer() {
        boolean bound = log.isSelfPrimary() || situation.lease().clock().begun();
        return log.orders()
                .openElection()
                .filter(_ -> !bound && situation.server().state() != ServerState.RUNNING)
                .filter(election -> election.term().isAbove(state.promised()))
                .filter(election -> election.released() || !situation.lease().granted())
                .map(election -> new Move.Freeze(election, log.orders().freezeCount()));
    }

    private Move withoutData() {
        return log.orders()
                .pending(Decision.Clone.class)
                .filter(clone -> clone.request() == null
                        || !clone.request().equals(situation.history().cloned()))
                .<Move>map(clone -> new Move.Clone(
                        clone.upstream(),
                        Objects.requireNonNullElse(clone.options(), CloneOptions.NONE),
                        clone.request()))
                .or(this::unfinishedClone)
                .orElse(new Move.Stay("the data directory is empty; run `pgbaton standby clone` to populate it"));
    }

    /// Resumes an interrupted clone. This is always allowed, because it was requested and no data is left to lose.
    private Optional<Move> unfinishedClone() {
        return situation.history().rebuildIncomplete()
                ? log.otherPrimary().map(primary -> new Move.Rejoin(primary, true))
                : Optional.empty();
    }

    private Move whileDown() {
        Optional<Move> fence = fences.whileDown();
        if (fence.isPresent()) {
            return fence.get();
        }
        Optional<Move> stopOrResume = services.stopOrResume();
        if (stopOrResume.isPresent()) {
            return stopOrResume.get();
        }
        Optional<NodeId> upstream = mayFollow() ? log.upstream() : Optional.empty();
        if (upstream.isPresent() && (situation.history().rebuildIncomplete() || state.wasFencedBefore(view.term()))) {
            return new Move.Rejoin(upstream.get(), cloneAllowed());
        }
        if (situation.history().rebuildIncomplete()) {
            return new Move.Stay("the data directory is partly rebuilt; waiting for a primary to rejoin");
        }
        if (!mayFollow() && new StartDelay(situation).shouldWait()) {
            return new Move.Stay("this node is fenced; delaying the start so that the other nodes can elect a primary");
        }
        return new Move.Start(upstream.<Move.Source>map(Move.From::new).orElseGet(this::sourceWithoutUpstream));
    }

    /// Until a primary is registered, a standby keeps its configured upstream. After that, it follows only an
    /// assigned upstream.
    private Move.Source sourceWithoutUpstream() {
        return view.primary().isEmpty() ? new Move.AsConfigured() : new Move.NoUpstream();
    }

    /// Rejoins a server whose recovery is waiting for missing WAL, like a running standby that does not stream.
    private Move whileStarting() {
        Optional<NodeId> upstream = mayFollow() ? log.upstream() : Optional.empty();
        return upstream.isPresent() && situation.server().upstream().detachedMillis() > MISSING_WAL_TIMEOUT_MILLIS
                ? new Move.Rejoin(upstream.get(), cloneAllowed())
                : new Move.Stay("PostgreSQL is starting or stopping");
    }

    private Move whileHung() {
        if (!situation.server().is(Role.PRIMARY)) {
            // Nothing depends on a hung standby, so an operator's stop or restart is forced.
            return services.stopOrResume()
                    .or(services::requestedRestart)
                    .orElse(new Move.Stay("the standby is not responding"));
        }
        if (log.otherPrimary().isPresent()) {
            return fences.fenceForOtherPrimary();
        }
        // A hung server releases the term only once it is killed and fenced (rules F1, L4).
        return log.isSelfPrimary() && state.mayWrite(view.term())
                ? new Move.Fence(view.term(), Move.ShutdownMode.AT_ONCE, "PostgreSQL stopped responding and was killed")
                : new Move.Stay("PostgreSQL is not responding");
    }

    private Move whileWritable() {
        Optional<Move> requested = fences.requested().or(fences::afterRemoval);
        if (requested.isPresent()) {
            return requested.get();
        }
        if (view.primary().isEmpty()) {
            return new Move.Stay("the server is writable, but the cluster has no registered primary");
        }
        if (!log.isSelfPrimary()) {
            return fences.fenceForOtherPrimary();
        }
        if (!state.mayWrite(view.term())) {
            return new Move.Fence(
                    view.term(), Move.ShutdownMode.AT_ONCE, "the server became writable in a fenced term");
        }
        Optional<Move> superseded = fences.electionBeforeFirstLease();
        if (superseded.isPresent()) {
            return superseded.get();
        }
        Optional<Decision.Promote> promote = log.orders().pending(Decision.Promote.class);
        if (promote.isPresent() && view.term().isAbove(state.term())) {
            return new Move.Promote(promote.get());
        }
        // The command follows its view in the log. A term that is adopted without a lease would be fenced (rule C4).
        if (view.phase() instanceof Phase.Promoting && !situation.lease().isValid()) {
            return new Move.Stay("the server is writable; waiting for the command to acquire its first lease");
        }
        return adoptIfBehind()
                .or(services::pendingServiceAction)
                .orElse(new Move.Stay("primary in term " + view.term()));
    }

    private Move whileStandby() {
        Optional<Move> first = fences.whileStandby().or(services::stopOrResume);
        if (first.isPresent()) {
            return first.get();
        }
        Optional<Decision.Freeze> election = log.orders().openElection();
        if (election.isPresent()) {
            return whileElecting(election.get());
        }
        Optional<Decision.Promote> promote = log.orders().pending(Decision.Promote.class);
        if (log.isSelfPrimary()) {
            if (promote.filter(this::hasActiveGrant).isPresent()) {
                return new Move.Stay("waiting for this node's grant to the previous primary to expire");
            }
            return promote.filter(command -> state.mayPromote(command.term()))
                    .<Move>map(Move.Promote::new)
                    .orElse(new Move.Stay(
                            "fenced in term " + view.term() + "; waiting to be promoted or assigned an upstream"));
        }
        return mayFollow()
                ? following()
                : new Move.Stay("no primary to follow: the cluster is in phase " + phaseName());
    }

    /// Whether a grant to another primary may still be active (rule F7). An elected node has normally promised the
    /// term, so its grant has expired (rule F3). If the state directory was lost or restored since, the promise is
    /// forgotten and the node may have granted again.
    private boolean hasActiveGrant(Decision.Promote command) {
        boolean first = view.phase() instanceof Phase.Promoting promoting && promoting.former() == null;
        return situation.lease().granted() && !first && command.term().isAbove(state.promised());
    }

    /// Handles a standby that rejects the agent's connections. Nothing can be changed over SQL, so a service action
    /// either uses a signal or fails with an error.
    private Move whileRejected() {
        return services.pendingServiceAction().orElse(new Move.Stay("the standby rejects the agent's connections"));
    }

    /// Responds to every freeze, because a repeated freeze means that the response may have been lost.
    private Move whileElecting(Decision.Freeze election) {
        long requested = log.orders().freezeCount();
        return state.mayPromise(election.term()) && situation.history().answeredFreezes() < requested
                ? new Move.Freeze(election, requested)
                : new Move.Stay("frozen for the election of term " + election.term());
    }

    private Move following() {
        Optional<NodeId> upstream = log.upstream();
        MoveSituation.Upstream current = situation.server().upstream();
        if (!situation.server().responsive()) {
            return upstream.isEmpty() || upstream.get().equals(current.node())
                    ? whileRejected()
                    : new Move.Follow(upstream.get());
        }
        if (upstream.isEmpty()) {
            return new Move.Stay("no upstream to follow");
        }
        if (state.wasFencedBefore(view.term())) {
            return new Move.Rejoin(upstream.get(), cloneAllowed());
        }
        if (!upstream.get().equals(current.node()) || new RestoreRules(situation).distrustsStream(upstream.get())) {
            return new Move.Follow(upstream.get());
        }
        if (current.attached()) {
            return adoptIfBehind()
                    .or(services::pendingServiceAction)
                    .orElse(new Move.Stay("following " + view.nameOf(upstream.get())));
        }
        Optional<Move> service = services.pendingServiceAction();
        if (service.isPresent()) {
            return service.get();
        }
        // A node that has adopted the command's view has streamed since, so this is a new loss of its upstream.
        boolean requested = log.orders()
                .pending(Decision.Rejoin.class)
                .filter(rejoin -> rejoin.basedOn() > state.view())
                .isPresent();
        return requested || current.detachedMillis() > DETACHED_TIMEOUT_MILLIS
                ? new Move.Rejoin(upstream.get(), cloneAllowed())
                : new Move.Stay("waiting to start streaming from " + view.nameOf(upstream.get()));
    }

    private Optional<Move> adoptIfBehind() {
        LeaseClock lease = situation.lease().clock();
        // A lease that was resumed after a restart (rule L7) has no view yet.
        boolean leadsOlder =
                lease.leads() && view.version() > lease.leadership().view();
        boolean behind = view.term().isAbove(state.term()) || view.version() != state.view() || leadsOlder;
        return behind ? Optional.of(new Move.Adopt(view.term(), view.version())) : Optional.empty();
    }

    private boolean mayFollow() {
        return log.otherPrimary().isPresent()
                && switch (view.phase()) {
                    case Phase.Steady _, Phase.Stopping _, Phase.Halted _ -> true;
                    case Phase.Unregistered _, Phase.Freezing _, Phase.Promoting _ -> false;
                };
    }

    private boolean cloneAllowed() {
        return situation.history().cloneAllowed() && log.permitsClone();
    }

    private String phaseName() {
        return view.phase().getClass().getSimpleName().toLowerCase(java.util.Locale.ROOT);
    }
}
