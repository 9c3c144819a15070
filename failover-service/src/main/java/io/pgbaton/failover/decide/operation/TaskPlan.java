package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The steps that an operation needs in a cluster's current state.
public record TaskPlan(Situation situation, Operation operation) {

    static final String NOTHING_TO_DO = "nothing to do";

    /// Returns the target of the switchover that the cluster's task is about to begin.
    public static Optional<NodeId> nextPrimary(Situation situation) {
        OperationTask task = situation.managed().task();
        if (task == null || task.work() == null || task.work().begun() != null || task.stage() != Stage.RUNNING) {
            return Optional.empty();
        }
        TaskStep step = task.work().steps().getFirst();
        return switch (step.kind()) {
            case SWITCHOVER ->
                new TaskPlan(situation, task.operation()).successors().planned();
            case SWITCH_BACK -> Optional.of(step.node());
            default -> Optional.empty();
        };
    }

    TaskReadiness checks() {
        return new TaskReadiness(situation, operation);
    }

    SuccessorChoice successors() {
        return new SuccessorChoice(situation, checks());
    }

    AgentAnswers answers() {
        return new AgentAnswers(checks());
    }

    OperationPlan kind() {
        return checks().kind();
    }

    List<TaskStep> steps() {
        return kind().steps(this);
    }

    List<TaskStep> onPrimary(StepKind... kinds) {
        return Stream.of(kinds)
                .map(kind -> new TaskStep(kind, situation.primary()))
                .toList();
    }

    TaskSchedule schedule() {
        return new TaskSchedule(situation, operation);
    }

    boolean stopsServer() {
        return situation.view().primary().isPresent()
                && steps().stream().anyMatch(step -> step.kind().stopsServer());
    }

    /// An inspection can find servers that need a restart, so a restart counts even without steps.
    boolean mayStopServer() {
        return stopsServer()
                || (kind().isRollingRestart() && situation.view().primary().isPresent());
    }

    boolean isUnnecessary() {
        return kind().isUnnecessary(this);
    }

    /// Returns why the cluster is not ready.
    Optional<String> obstacle() {
        return kind().obstacle(this);
    }

    Optional<String> obstacleTo(TaskStep step) {
        return checks().pause()
                .or(() -> kind().isRollingRestart()
                        ? checks().standbyProblem().or(checks()::missingReport)
                        : Optional.empty())
                .or(() -> switch (step.kind()) {
                    case SWITCHOVER -> successors().obstacle();
                    case SWITCH_BACK -> successors().obstacleToReturn(step.node());
                    default -> successors().refusal(new Request.ServeNode(step.node(), ServiceAction.RESTART));
                });
    }

    String describe(TaskStep step) {
        String name = situation.name(step.node());
        return switch (step.kind()) {
            case AWAIT_PARAMETERS -> "apply the parameters";
            case RESTART_STANDBY ->
                "restart standby " + name + (blocksCommits(step.node()) ? ", which blocks synchronous commits" : "");
            case RESTART_PRIMARY ->
                "restart primary " + name + " in place"
                        + successors().whyNone().map(why -> ", because " + why).orElse("");
            case SWITCHOVER ->
                "switch over from " + name
                        + successors()
                                .planned()
                                .map(node -> " to " + situation.name(node))
                                .orElse("") + (kind().isRollingRestart() ? " and restart " + name : "");
            case SWITCH_BACK -> "switch back to " + name;
            case DRILL_CHECK -> "run drill_check_command on the new primary, if it has one";
            case APPLY_ACCESS -> "apply the rules";
            case STORE_PASSWORD -> "store a new password on every node";
            case CHANGE_PASSWORD -> "change the roles on the primary";
            case USE_PASSWORD -> "update the password files";
        };
    }

    private Stream<String> warnings(TaskStep step) {
        Stream<String> tables = situation.fitness().emptiedTables().stream();
        return switch (step.kind()) {
            case SWITCHOVER ->
                Stream.concat(successors().planned().stream().flatMap(situation.fitness()::warnings), tables);
            case RESTART_PRIMARY -> tables;
            default -> Stream.empty();
        };
    }

    private boolean blocksCommits(NodeId standby) {
        PolicyOverrides policy = situation.managed().overrides();
        boolean replaced = policy.selectsByPriority()
                && !policy.drainTime().isZero()
                && SynchronousSet.hasReplacement(situation, standby);
        return !replaced
                && situation
                        .view()
                        .policy()
                        .commitsWaitFor()
                        .filter(set -> set.has(standby)
                                && set.required() == set.standbys().size())
                        .isPresent();
    }

    /// Describes the steps for a dry run. `informed` is whether the nodes' reports are available.
    public OperationStatus.ClusterProgress preview(boolean informed) {
        ClusterId cluster = situation.view().cluster();
        List<String> lines = new ArrayList<>(kind().changes(this));
        Optional<String> obstacle = informed ? obstacle() : Optional.empty();
        List<String> warnings = new ArrayList<>();
        if (kind().isRollingRestart() && !informed) {
            lines.add(operation.action().describe());
        } else if (obstacle.isEmpty() && isUnnecessary()) {
            return new OperationStatus.ClusterProgress(cluster, Stage.SKIPPED, NOTHING_TO_DO);
        } else if (lines.isEmpty()) {
            lines.addAll(
                    kind().isRollingRestart()
                            ? List.of()
                            : List.of(operation.action().describe()));
            steps().forEach(step -> lines.add(describe(step)));
            steps().stream()
                    .filter(_ -> obstacle.isEmpty())
                    .flatMap(this::warnings)
                    .forEach(warnings::add);
        }

        OperationStatus.ClusterProgress plan =
                new OperationStatus.ClusterProgress(cluster, Stage.WAITING, String.join("; ", lines), lines, List.of());
        if (informed ? stopsServer() : mayStopServer()) {
            Instant due = schedule().due();
            Optional<String> when = schedule().describe(due);
            plan = (when.isPresent() ? plan.with(Stage.WAITING, when.get()) : plan).withDue(due);
        }
        for (String warning : warnings) {
            plan = plan.withWarning(warning);
        }
        if (obstacle.isPresent()) {
            return plan.with(Stage.FAILED, "not ready: " + obstacle.get());
        }
        return informed
                ? plan
                : plan.with(Stage.WAITING, "readiness not checked, because another failover service owns the cluster");
    }
}
