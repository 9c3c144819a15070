package io.pgbaton.agent.moves;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.Standing;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.ServiceAction;
import java.util.Objects;
import java.util.Optional;

/// Chooses the next move as a pure function of the situation. An agent that has restarted or missed a command
/// therefore reaches the same state as one that has not.
public final class Reconciler {

    /// How long a standby may be detached before the agent tries to rejoin it.
    private static final long DETACHED_TOO_LONG_MILLIS = 5_000;

    /// How long recovery may wait for a WAL segment before the agent checks whether the upstream has it.
    private static final long LACKS_LOG_MILLIS = 15_000;

    private final MoveSituation now;
    private final DecisionLog log;
    private final ClusterView view;
    private final Standing standing;
    private final FenceRules fences;

    private Reconciler(MoveSituation now) {
        this.now = now;
        this.log = now.log();
        this.view = log.view();
        this.standing = now.standing();
        this.fences = new FenceRules(now);
    }

    public static Move next(MoveSituation now) {
        return new Reconciler(now).next();
    }

    private Move next() {
        // Lease expiry comes first and does not depend on the decision log.
        Optional<Move> lapsed = fences.lapsed();
        if (lapsed.isPresent()) {
            return lapsed.get();
        }
        if (!now.past().caughtUp()) {
            return new Move.Stay("waiting to catch up with the decision log");
        }
        Optional<Move> first = new IdentityRules(now).refuse().or(this::promiseWithoutServer);
        if (first.isPresent()) {
            return first.get();
        }
        return switch (now.server().state()) {
            case NO_DATA -> fences.withoutData().orElseGet(this::withoutData);
            case REBUILDING -> new Move.Stay("the data directory is being rebuilt");
            case STOPPED, CRASHED -> whileDown();
            case STARTING -> whileStarting();
            case STOPPING -> new Move.Stay("PostgreSQL is starting or stopping");
            case HUNG -> whileHung();
            case RUNNING -> now.server().is(Role.PRIMARY) ? whileWritable() : whileStandby();
        };
    }

    /// Promises although the server is not running (rule F4). The node cannot be elected, but after promising it
    /// stops granting the old primary's lease (rule L2), and its heartbeat reports that. It waits until its last
    /// grant has expired (rule F3).
    private Optional<Move> promiseWithoutServer() {
        boolean bound = log.iAmPrimary() || now.lease().clock().begun();
        return log.orders()
                .openElection()
                .filter(_ -> !bound && now.server().state() != ServerState.RUNNING)
                .filter(election -> election.term().isAbove(standing.promised()))
                .filter(election -> election.released() || !now.lease().granted())
                .map(election -> new Move.Freeze(election, log.orders().asked()));
    }

    private Move withoutData() {
        return log.orders()
                .pending(Decision.Clone.class)
                .filter(clone -> clone.request() == null
                        || !clone.request().equals(now.past().cloned()))
                .<Move>map(clone -> new Move.Clone(
                        clone.upstream(),
                        Objects.requireNonNullElse(clone.options(), CloneOptions.NONE),
                        clone.request()))
                .or(this::unfinishedClone)
                .orElse(new Move.Stay("the data directory is empty; run `pgbaton standby clone` to populate it"));
    }

    /// Resumes an interrupted clone. This is always allowed, because it was requested and no data is left to lose.
    private Optional<Move> unfinishedClone() {
        return now.past().halfRebuilt()
                ? log.otherPrimary().map(primary -> new Move.Rejoin(primary, true))
                : Optional.empty();
    }

    private Move whileDown() {
        Optional<Move> fence = fences.whileDown();
        if (fence.isPresent()) {
            return fence.get();
        }
        Optional<Move> rest = rest();
        if (rest.isPresent()) {
            return rest.get();
        }
        Optional<NodeId> upstream = mayFollow() ? log.upstream() : Optional.empty();
        if (upstream.isPresent() && (now.past().halfRebuilt() || standing.gaveUpBefore(view.term()))) {
            return new Move.Rejoin(upstream.get(), cloneAllowed());
        }
        if (now.past().halfRebuilt()) {
            return new Move.Stay("the data directory is partly rebuilt; waiting for a primary to rejoin");
        }
        if (!mayFollow() && new StartDelay(now).othersElectFirst()) {
            return new Move.Stay("this node is fenced; delaying the start so that the other nodes can elect a primary");
        }
        return new Move.Start(upstream.<Move.Source>map(Move.From::new).orElseGet(this::sourceWithoutUpstream));
    }

    /// Until a primary is registered, a standby keeps its configured upstream. After that, it follows only an
    /// assigned upstream.
    private Move.Source sourceWithoutUpstream() {
        return view.primary().isEmpty() ? new Move.AsConfigured() : new Move.Nobody();
    }

    /// Rejoins a server whose recovery is waiting for missing WAL, like a running standby that does not stream.
    private Move whileStarting() {
        Optional<NodeId> upstream = mayFollow() ? log.upstream() : Optional.empty();
        return upstream.isPresent() && now.server().upstream().detachedMillis() > LACKS_LOG_MILLIS
                ? new Move.Rejoin(upstream.get(), cloneAllowed())
                : new Move.Stay("PostgreSQL is starting or stopping");
    }

    private Move whileHung() {
        if (!now.server().is(Role.PRIMARY)) {
            // Nothing depends on a hung standby, so an operator's stop or restart is forced.
            return rest().or(this::restartAsked).orElse(new Move.Stay("the standby is not responding"));
        }
        if (log.otherPrimary().isPresent()) {
            return fences.forOther();
        }
        // A hung server releases the term only once it is killed and fenced (rules F1, L4).
        return log.iAmPrimary() && standing.mayWrite(view.term())
                ? new Move.Fence(view.term(), Move.How.AT_ONCE, "PostgreSQL stopped responding and was killed")
                : new Move.Stay("PostgreSQL is not responding");
    }

    private Move whileWritable() {
        Optional<Move> asked = fences.asked();
        if (asked.isPresent()) {
            return asked.get();
        }
        if (view.primary().isEmpty()) {
            return new Move.Stay("the server is writable, but the cluster has no registered primary");
        }
        if (!log.iAmPrimary()) {
            return fences.forOther();
        }
        if (!standing.mayWrite(view.term())) {
            return new Move.Fence(
                    view.term(), Move.How.AT_ONCE, "the server became writable in a fenced term");
        }
        Optional<Move> overtaken = fences.firstOvertaken();
        if (overtaken.isPresent()) {
            return overtaken.get();
        }
        Optional<Decision.Promote> promote = log.orders().pending(Decision.Promote.class);
        if (promote.isPresent() && view.term().isAbove(standing.term())) {
            return new Move.Promote(promote.get());
        }
        return adopted().or(this::serving).orElse(new Move.Stay("primary in term " + view.term()));
    }

    private Move whileStandby() {
        Optional<Move> first = fences.whileStandby().or(this::rest);
        if (first.isPresent()) {
            return first.get();
        }
        Optional<Decision.Freeze> election = log.orders().openElection();
        if (election.isPresent()) {
            return whileElecting(election.get());
        }
        Optional<Decision.Promote> promote = log.orders().pending(Decision.Promote.class);
        if (log.iAmPrimary()) {
            if (promote.filter(this::isBoundToAnother).isPresent()) {
                return new Move.Stay("waiting for this node's grant to the previous primary to expire");
            }
            return promote.filter(command -> standing.mayPromote(command.term()))
                    .<Move>map(Move.Promote::new)
                    .orElse(new Move.Stay("fenced in term " + view.term() + "; waiting to be promoted or assigned an upstream"));
        }
        return mayFollow() ? following() : new Move.Stay("no primary to follow: the cluster is in phase " + phaseName());
    }

    /// Whether a grant to another primary may still be active (rule F7). An elected node has normally promised the
    /// term, so its grant has expired (rule F3). If the state directory was lost or restored since, the promise is
    /// forgotten and the node may have granted again.
    private boolean isBoundToAnother(Decision.Promote command) {
        boolean first = view.phase() instanceof Phase.Promoting promoting && promoting.former() == null;
        return now.lease().granted() && !first && command.term().isAbove(standing.promised());
    }

    /// Handles a standby that rejects the agent's connections. Nothing can be changed over SQL, so a service action
    /// either uses a signal or fails with an error.
    private Move turnedAway() {
        return serving().orElse(new Move.Stay("the standby rejects the agent's connections"));
    }

    /// Responds to every freeze, because a repeated freeze means that the response may have been lost.
    private Move whileElecting(Decision.Freeze election) {
        long asked = log.orders().asked();
        return standing.mayPromise(election.term()) && now.past().answered() < asked
                ? new Move.Freeze(election, asked)
                : new Move.Stay("frozen for the election of term " + election.term());
    }

    private Move following() {
        Optional<NodeId> upstream = log.upstream();
        MoveSituation.Upstream current = now.server().upstream();
        if (!now.server().answers()) {
            return upstream.isEmpty() || upstream.get().equals(current.node())
                    ? turnedAway()
                    : new Move.Follow(upstream.get());
        }
        if (upstream.isEmpty()) {
            return new Move.Stay("no upstream to follow");
        }
        if (standing.gaveUpBefore(view.term())) {
            return new Move.Rejoin(upstream.get(), cloneAllowed());
        }
        if (!upstream.get().equals(current.node())) {
            return new Move.Follow(upstream.get());
        }
        if (current.attached()) {
            return adopted().or(this::serving).orElse(new Move.Stay("following " + view.nameOf(upstream.get())));
        }
        // A node that has adopted the command's view has streamed since, so this is a new loss of its upstream.
        boolean asked = log.orders()
                .pending(Decision.Rejoin.class)
                .filter(rejoin -> rejoin.basedOn() > standing.view())
                .isPresent();
        return asked || current.detachedMillis() > DETACHED_TOO_LONG_MILLIS
                ? new Move.Rejoin(upstream.get(), cloneAllowed())
                : new Move.Stay("waiting to start streaming from " + view.nameOf(upstream.get()));
    }

    private Optional<Move> adopted() {
        LeaseClock lease = now.lease().clock();
        // A lease that was resumed after a restart (rule L7) has no view yet.
        boolean leadsOlder = lease.leads() && view.version() > lease.reign().view();
        boolean behind = view.term().isAbove(standing.term()) || view.version() != standing.view() || leadsOlder;
        return behind ? Optional.of(new Move.Adopt(view.term(), view.version())) : Optional.empty();
    }

    private Optional<Move> serving() {
        return Optional.ofNullable(log.orders().serve()).map(Move.Serve::new);
    }

    private Optional<Move> restartAsked() {
        return serving()
                .filter(move -> move instanceof Move.Serve(Decision.Serve order)
                        && order.service().action() == ServiceAction.RESTART);
    }

    private Optional<Move> rest() {
        return switch (log.orders().rest()) {
            case UNSAID -> standing.atRest() ? resting() : Optional.empty();
            case STOPPED -> resting();
            case RUNNING -> standing.atRest() ? Optional.of(new Move.Resume()) : Optional.empty();
        };
    }

    private Optional<Move> resting() {
        ServerState state = now.server().state();
        boolean done = standing.atRest() && state != ServerState.RUNNING && state != ServerState.HUNG;
        return Optional.of(done ? new Move.Stay("stopped by an operator") : new Move.Stop());
    }

    private boolean mayFollow() {
        return log.otherPrimary().isPresent()
                && switch (view.phase()) {
                    case Phase.Steady _, Phase.Stopping _, Phase.Halted _ -> true;
                    case Phase.Unregistered _, Phase.Freezing _, Phase.Promoting _ -> false;
                };
    }

    private boolean cloneAllowed() {
        return now.past().cloneAllowed()
                && log.orders()
                        .pending(Decision.Rejoin.class)
                        .map(rejoin -> rejoin.how().cloneAllowed())
                        .orElse(true);
    }

    private String phaseName() {
        return view.phase().getClass().getSimpleName().toLowerCase(java.util.Locale.ROOT);
    }
}
