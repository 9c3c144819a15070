package io.pgbaton.agent.task;

import io.pgbaton.agent.access.ManagedAccess;
import io.pgbaton.agent.access.PasswordRotation;
import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.parameters.ManagedParameters;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Validates operations, executes this node's share of their steps, and catches up with the changes of client access
/// and passwords that it has missed. Every step can be repeated.
public final class TaskSteps {

    private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(60);

    private final ServerContext server;
    private final KeptSession session;
    private final PeerHttp peers;
    private final Runnable publish;
    private volatile Optional<Fitness.Answer> answer = Optional.empty();
    private volatile Optional<String> accessProblem = Optional.empty();
    private List<?> maintained = List.of();
    private long maintainedAt;

    private interface Attempt {
        Optional<String> run() throws IOException, SQLException;
    }

    public TaskSteps(ServerContext server, KeptSession session, PeerHttp peers, Runnable publish) {
        this.server = server;
        this.session = session;
        this.peers = peers;
        this.publish = publish;
    }

    public Optional<Fitness.Answer> answer() {
        return answer;
    }

    public Optional<Defect> defect() {
        return accessProblem.map(why -> Defect.of(
                "managed_hba",
                Defect.Impact.WARNING,
                "has not applied the cluster's pg_hba.conf rules (" + why + ")",
                "remove that cause"));
    }

    public PasswordRotation passwords() {
        return new PasswordRotation(server, peers, server.assignment().view());
    }

    /// Returns why this node rejects the operation. A node that is down validates it when it applies it.
    public Optional<String> validate(Operation operation) {
        ClusterView view = server.assignment().view();
        if (!server.isManagedAndRunning()) {
            return Optional.empty();
        }
        return problemOf(() -> switch (operation.action()) {
            case OperationAction.Configure _, OperationAction.Rollback _ ->
                new ManagedParameters(server, view).validate(operation, "dry-run-parameters");
            case OperationAction.SetAccess _, OperationAction.RollbackAccess _ ->
                access(view).validate(operation);
            case OperationAction.RotatePasswords _ -> passwords().validate();
            default -> Optional.empty();
        });
    }

    /// Returns the time between checks, which is short while an operation waits for a step.
    public long pollMillis() {
        OperationTask task = server.assignment().view().policy().managedState().task();
        return task != null && task.work() != null ? 0 : 1_000;
    }

    public void update() {
        Assignment assignment = server.assignment();
        ClusterView view = assignment.view();
        OperationTask task = view.policy().managedState().task();
        if (task == null || !assignment.mode().followsCurrentView() || !assignment.isSteady()) {
            return;
        }
        boolean running = server.isManagedAndRunning();
        if (!isAwaited(task, view)) {
            answer = Optional.empty();
        } else if (running
                && answer.filter(last -> last.token().equals(task.token())).isEmpty()) {
            Optional<String> problem = problemOf(() -> execute(task, view));
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            answer = Optional.of(new Fitness.Answer(task.token(), problem.orElse(null)));
            publish.run();
        }
        maintain(view, running);
    }

    /// Changes of parameters have their own report.
    private boolean isAwaited(OperationTask task, ClusterView view) {
        OperationTask.Work work = task.work();
        OperationAction action = task.operation().action();
        if (work == null) {
            return action.needsValidation()
                    && !action.changesParameters()
                    && (task.stage() == OperationTask.Stage.VALIDATING || task.stage() == OperationTask.Stage.WAITING);
        }
        OperationTask.StepKind step = work.steps().getFirst().kind();
        return step.isForAgents()
                && (step != OperationTask.StepKind.DRILL_CHECK
                        || view.isPrimary(server.config().node().id()));
    }

    private Optional<String> execute(OperationTask task, ClusterView view) throws IOException, SQLException {
        OperationTask.Work work = task.work();
        if (work == null) {
            return validate(task.operation());
        }
        switch (work.steps().getFirst().kind()) {
            case APPLY_ACCESS -> {
                accessProblem = access(view).apply(true);
                return accessProblem;
            }
            case DRILL_CHECK -> {
                return new DrillCheck(server).run();
            }
            case STORE_PASSWORD -> passwords().store(task.operation().id());
            case CHANGE_PASSWORD -> passwords().change();
            case USE_PASSWORD -> passwords().use();
            default -> throw new IllegalArgumentException("not a step for agents");
        }
        return Optional.empty();
    }

    private void maintain(ClusterView view, boolean running) {
        long revision = view.policy().managedState().clientAccess().revision();
        List<?> current = List.of(revision, running);
        if (current.equals(maintained) && System.nanoTime() - maintainedAt < MAINTENANCE_INTERVAL.toNanos()) {
            return;
        }
        boolean first = maintained.isEmpty();
        maintained = current;
        maintainedAt = System.nanoTime();
        if (first || !server.observer().last().streams()) {
            passwords().catchUp();
        }
        if (running) {
            accessProblem = revision == 0
                    ? Optional.empty()
                    : problemOf(() -> access(view).apply(false));
        }
    }

    private ManagedAccess access(ClusterView view) throws SQLException {
        return session.query(connection -> ManagedAccess.read(server, view, connection));
    }

    private static Optional<String> problemOf(Attempt attempt) {
        try {
            return attempt.run();
        } catch (IOException | SQLException | RuntimeException e) {
            return Optional.of(ServerContext.oneLine(e));
        }
    }
}
