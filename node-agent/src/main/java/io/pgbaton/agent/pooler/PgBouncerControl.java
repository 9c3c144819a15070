package io.pgbaton.agent.pooler;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.PoolerChange;
import io.pgbaton.agent.decide.PoolerPlan;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.NodeDescribed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the [PoolerPlan] on the PgBouncer that this agent manages. It has a dedicated thread, so that no move
/// waits for it. It retries until clients can reach the view's primary.
public final class PgBouncerControl implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(PgBouncerControl.class);
    private static final long POLL_MILLIS = 1_000;
    private static final long PAUSE_POLL_MILLIS = 50;

    /// A pause normally waits for some transactions, so that is reported only after this long.
    private static final long SLOW_PAUSE_MILLIS = 1_000;

    private final AgentConfig.Pooler pooler;
    private final DecisionLogState decisions;
    private final Runnable changed;
    private final WakeUp wakeUp = new WakeUp();
    private final PgBouncerConsole console;
    private final PgBouncerPause pause;
    private final PgBouncerRouter router;
    private final LogThrottle reminders = new LogThrottle();
    /// The view of the last promotion that has not been handled yet.
    private final AtomicReference<@Nullable ClusterView> promotion = new AtomicReference<>();
    private @Nullable RequestId pausingFor;
    private volatile @Nullable RequestId pausedFor;
    private @Nullable RequestId resumedFor;
    /// Initially true, because a previous agent process may have paused the clients.
    private boolean maybePaused = true;
    private long pausedAtNanos = System.nanoTime();
    private volatile @Nullable String problem;

    /// `changed` is called when clients are paused or resumed, and when the problem changes.
    public PgBouncerControl(
            AgentConfig.Pooler pooler,
            PostgresPrograms programs,
            Path stateDirectory,
            DecisionLogState decisions,
            Runnable changed) {
        this.pooler = pooler;
        this.decisions = decisions;
        this.changed = changed;
        this.console = new PgBouncerConsole(pooler.console(), programs);
        this.pause = new PgBouncerPause(console, pooler.databases(), wakeUp::signal);
        this.router = new PgBouncerRouter(pooler, console, stateDirectory.resolve("pgbouncer"));
    }

    public NodeDescribed.Pooler described() {
        return new NodeDescribed.Pooler(pausedFor, problem);
    }

    /// Returns why PgBouncer is not in the planned state.
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /// Must be called for every view, because this thread may be busy during a whole promotion.
    public void viewChanged() {
        ClusterView view = decisions.log().view();
        if (decisions.isCaughtUp()
                && view.phase() instanceof Phase.Promoting promoting
                && !PoolerChange.isReaffirmation(promoting)) {
            promotion.set(view);
        }
        wakeUp.signal();
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                boolean pausing = decisions.isCaughtUp() && reconcile();
                wakeUp.await(pausing ? PAUSE_POLL_MILLIS : POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Makes one attempt to execute the plan. Returns whether a pause is waiting for transactions to finish.
    boolean reconcile() {
        ClusterView view = decisions.log().view();
        PoolerPlan plan = PoolerPlan.of(view, new PoolerPlan.History(pausingFor, pausedMillis(), resumedFor));
        try {
            if (PoolerPlan.isChangingPrimary(view)) {
                console.openSession();
            }
            switch (plan) {
                case PoolerPlan.Unchanged _ -> {}
                case PoolerPlan.PauseClients(RequestId request) -> pause(request);
                case PoolerPlan.ResumeClients _ -> resume();
                case PoolerPlan.PrepareRoute(NodeId candidate) -> prepare(view, candidate);
                case PoolerPlan.RouteTo(NodeId primary) -> route(view, primary);
            }
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                report(Optional.of(String.valueOf(e.getMessage())));
            }
        }
        if (!PoolerPlan.isChangingPrimary(view)) {
            console.closeSession();
        }
        return plan instanceof PoolerPlan.PauseClients && pausedFor == null;
    }

    private long pausedMillis() {
        return maybePaused ? (System.nanoTime() - pausedAtNanos) / 1_000_000 : 0;
    }

    private void pause(RequestId request) throws IOException {
        if (!request.equals(pausingFor)) {
            pausingFor = request;
            pausedFor = null;
            maybePaused = true;
            pausedAtNanos = System.nanoTime();
            pause.start();
        } else if (pausedFor == null) {
            Optional<String> obstacle = pause.obstacle();
            if (obstacle.isEmpty()) {
                pausedFor = request;
                changed.run();
                LOG.info("Paused PgBouncer for switchover {}", request);
                report(obstacle);
            } else if (pausedMillis() > SLOW_PAUSE_MILLIS) {
                report(obstacle);
            }
        }
    }

    private void resume() throws IOException {
        if (maybePaused || router.isResetIncomplete()) {
            boolean pauseRunning = pause.isRunning();
            report(confirmResumed(router.resume(toResume()), pauseRunning));
        }
    }

    private static Optional<PgBouncerRouter.Target> target(ClusterView view, NodeId node) {
        return view.member(node).flatMap(MemberAddress::of).map(address -> new PgBouncerRouter.Target(node, address));
    }

    private void prepare(ClusterView view, NodeId candidate) throws IOException {
        Optional<PgBouncerRouter.Target> target = target(view, candidate);
        if (target.isPresent() && !router.isApplied(target.get())) {
            report(router.prepare(target.get()).problem());
        }
    }

    private void route(ClusterView view, NodeId primary) throws IOException {
        Optional<PgBouncerRouter.Target> target = target(view, primary);
        PoolerChange change = PoolerChange.of(primary, router.routed(), takePromotion(view), pausedFor != null);
        if (target.isEmpty() || (change != PoolerChange.RESTARTED && router.isApplied(target.get()))) {
            boolean prepared = router.isResetIncomplete();
            resume();
            if (prepared && target.isPresent() && !router.isResetIncomplete()) {
                LOG.info("PgBouncer is routing clients to {}", view.nameOf(primary));
            }
            return;
        }
        boolean pauseRunning = pause.isRunning();
        PgBouncerRouter.Outcome outcome = router.route(target.get(), change, toResume());
        Optional<String> stillPaused = confirmResumed(outcome.status(), pauseRunning);
        if (outcome.problem().isEmpty()) {
            LOG.info("PgBouncer is routing clients to {}", view.nameOf(primary));
        }
        report(stillPaused.or(outcome::problem));
    }

    /// Returns the last promotion up to `view`, only once.
    private Phase.@Nullable Promoting takePromotion(ClusterView view) {
        ClusterView seen = promotion.get();
        if (seen == null || seen.version() > view.version()) {
            return null;
        }
        promotion.compareAndSet(seen, null);
        return seen.phase() instanceof Phase.Promoting promoting ? promoting : null;
    }

    private List<String> toResume() {
        return maybePaused ? pooler.databases() : List.of();
    }

    /// Ends the pause if `status` shows no paused database, and otherwise returns the problem.
    private Optional<String> confirmResumed(PgBouncerStatus status, boolean pauseWasRunning) {
        for (String name : toResume()) {
            if (status.database(name).filter(PgBouncerStatus.Database::paused).isPresent()) {
                return Optional.of("database " + name + " is still paused: " + String.join("; ", status.errors()));
            }
        }
        maybePaused = maybePaused && pauseWasRunning;
        pausedAtNanos = System.nanoTime();
        if (pausingFor != null) {
            resumedFor = pausingFor;
            pausingFor = null;
            pausedFor = null;
            changed.run();
        }
        return Optional.empty();
    }

    /// Logs a problem when it changes, and once a minute while it lasts.
    private void report(Optional<String> current) {
        boolean differs = !Objects.equals(current.orElse(null), problem);
        problem = current.orElse(null);
        if (current.isPresent() && (reminders.isDue() || differs)) {
            LOG.warn(
                    "Cannot control PgBouncer at {}:{}: {}. Retrying.",
                    pooler.console().host(),
                    pooler.console().port(),
                    current.get());
        }
        if (differs) {
            changed.run();
        }
    }
}
