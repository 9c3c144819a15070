package io.pgbaton.agent.action;

import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.PoolerPlan;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.NodeDescribed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Controls the local PgBouncer through its admin console, using `psql`. It has a dedicated thread, so that no move
/// waits for it. It retries until clients can reach the view's primary.
public final class PgBouncerControl implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(PgBouncerControl.class);
    private static final Duration CONSOLE_TIMEOUT = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 1_000;

    private final AgentConfig.Pooler pooler;
    private final PostgresPrograms programs;
    private final DecisionLogState decisions;
    private final WakeUp wakeUp = new WakeUp();
    private final Runnable changed;
    private volatile @Nullable RequestId pausedFor;
    private @Nullable RequestId resumedFor;
    private long pausedAtNanos;
    private String appliedDatabases = "";
    /// Clients may have been paused by a previous agent process, or by a command that timed out.
    private boolean maybePaused = true;
    private String lastWarning = "";

    /// `changed` is called when clients are paused or resumed.
    public PgBouncerControl(
            AgentConfig.Pooler pooler, PostgresPrograms programs, DecisionLogState decisions, Runnable changed) {
        this.pooler = pooler;
        // On the command line, the password would be visible to every user of this host.
        this.programs = pooler.console()
                .get("password")
                .map(password -> programs.with("PGPASSWORD", password))
                .orElse(programs);
        this.decisions = decisions;
        this.changed = changed;
    }

    public NodeDescribed.Pooler described() {
        return new NodeDescribed.Pooler(pausedFor);
    }

    /// Signals that the decision log has a new record.
    public void signal() {
        wakeUp.signal();
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (decisions.isCaughtUp()) {
                    reconcile(decisions.log().view());
                }
                wakeUp.await(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void reconcile(ClusterView view) {
        long pausedMillis = pausedFor == null ? 0 : (System.nanoTime() - pausedAtNanos) / 1_000_000;
        switch (PoolerPlan.of(view, new PoolerPlan.History(pausedFor, pausedMillis, resumedFor))) {
            case PoolerPlan.Unchanged _ -> {}
            case PoolerPlan.PauseClients(RequestId request) -> {
                if (!request.equals(pausedFor)) {
                    pause(request);
                } else if (view.phase() instanceof Phase.Promoting
                        && view.primary().isPresent()) {
                    // Repoint early, so that paused clients do not have to wait for it later.
                    pointTo(view, view.primary().get());
                }
            }
            case PoolerPlan.RouteTo(NodeId primary) -> resume(view, primary);
        }
    }

    /// PAUSE returns when all open transactions have finished. If that takes too long, the pause is canceled and
    /// clients continue as before.
    private void pause(RequestId request) {
        PostgresPrograms.Result paused = console(forEachDatabase("PAUSE"));
        if (paused.succeeded()) {
            pausedFor = request;
            pausedAtNanos = System.nanoTime();
            LOG.info("Paused PgBouncer for switchover {}", request);
            changed.run();
            return;
        }
        console(forEachDatabase("RESUME"));
        // The pause may have taken effect even though the console did not respond.
        maybePaused = true;
        warnOnce("failed to pause clients: " + paused.lastLine());
    }

    private void resume(ClusterView view, NodeId primary) {
        boolean idle = pausedFor == null && !maybePaused;
        if (!pointTo(view, primary) || idle) {
            return;
        }
        for (String name : pooler.databases()) {
            PostgresPrograms.Result resumed = console(List.of("RESUME " + name));
            if (!resumed.succeeded() && !resumed.lastLine().contains("not paused")) {
                warnOnce("failed to resume clients: " + resumed.lastLine());
                return;
            }
        }
        LOG.info("PgBouncer is routing clients to {}", view.nameOf(primary));
        maybePaused = false;
        lastWarning = "";
        if (pausedFor != null) {
            resumedFor = pausedFor;
            pausedFor = null;
            changed.run();
        }
    }

    /// Returns whether PgBouncer's databases point to `primary` afterwards.
    private boolean pointTo(ClusterView view, NodeId primary) {
        Optional<String> databases =
                view.member(primary).flatMap(MemberAddress::of).map(this::databases);
        if (databases.isEmpty() || databases.get().equals(appliedDatabases)) {
            return databases.isPresent();
        }
        try {
            if (!databases.get().equals(onDisk())) {
                if (!Files.exists(pooler.databaseFile())) {
                    // Use default permissions: PgBouncer may run as another user and must be able to read the
                    // file.
                    Files.createFile(pooler.databaseFile());
                }
                DurableFiles.replace(pooler.databaseFile(), databases.get());
            }
            PostgresPrograms.Result reloaded = console(List.of("RELOAD"));
            if (!reloaded.succeeded()) {
                warnOnce("failed to switch to " + view.nameOf(primary) + ": " + reloaded.lastLine());
                return false;
            }
            appliedDatabases = databases.get();
            LOG.info("Pointed PgBouncer to {}", view.nameOf(primary));
            return true;
        } catch (IOException e) {
            warnOnce("failed to write " + pooler.databaseFile() + ": " + ServerContext.oneLine(e));
            return false;
        }
    }

    private String onDisk() {
        try {
            return Files.readString(pooler.databaseFile());
        } catch (IOException e) {
            return "";
        }
    }

    /// Returns the content of the database file. It has no credentials, which belong in PgBouncer's own
    /// configuration.
    private String databases(Conninfo primary) {
        return pooler.databases().stream()
                .map(name -> name + " = host=" + primary.host() + " port=" + primary.port() + " dbname=" + name)
                .collect(Collectors.joining("\n", "; written by pgbaton: changes are lost\n[databases]\n", "\n"));
    }

    private List<String> forEachDatabase(String verb) {
        return pooler.databases().stream().map(name -> verb + " " + name).toList();
    }

    private PostgresPrograms.Result console(List<String> commands) {
        List<String> psql = new ArrayList<>(List.of("psql", "-XAtq", "-v", "ON_ERROR_STOP=1"));
        psql.addAll(List.of(
                "-d",
                pooler.console()
                        .without("password")
                        .with("connect_timeout", "2")
                        .format()));
        commands.forEach(command -> psql.addAll(List.of("-c", command)));
        return programs.run(psql, CONSOLE_TIMEOUT);
    }

    private void warnOnce(String problem) {
        if (!problem.equals(lastWarning)) {
            lastWarning = problem;
            LOG.warn(
                    "Cannot control PgBouncer at {}:{}: {}",
                    pooler.console().host(),
                    pooler.console().port(),
                    problem);
        }
    }
}
