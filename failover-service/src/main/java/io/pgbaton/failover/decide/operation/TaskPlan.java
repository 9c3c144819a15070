package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.ClientAccess;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.membership.StandbySite;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps that an operation needs in a cluster's current state.
public record TaskPlan(Situation situation, Operation operation) {

    static final String NOTHING_TO_DO = "nothing to do";

    /// Returns the target of the switchover that the cluster's task is about to begin.
    public static Optional<NodeId> nextPrimary(Situation situation) {
        OperationTask task = situation.managed().task();
        if (task == null || task.work() == null || task.work().begun() != null) {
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

    boolean isDrill() {
        return operation.action() instanceof OperationAction.Drill;
    }

    boolean isRestart() {
        return operation.action() instanceof OperationAction.Restart;
    }

    List<TaskStep> steps() {
        return switch (operation.action()) {
            case OperationAction.Restart restart ->
                restartSteps(node -> !Boolean.TRUE.equals(restart.pending())
                        || !checks().pendingRestart(node).isEmpty());
            case OperationAction.Configure _, OperationAction.Rollback _ -> onPrimary(StepKind.AWAIT_PARAMETERS);
            case OperationAction.SetAccess _, OperationAction.RollbackAccess _ -> onPrimary(StepKind.APPLY_ACCESS);
            case OperationAction.RotatePasswords _ ->
                onPrimary(StepKind.STORE_PASSWORD, StepKind.CHANGE_PASSWORD, StepKind.USE_PASSWORD);
            case OperationAction.Drill _ -> onPrimary(StepKind.SWITCHOVER, StepKind.DRILL_CHECK, StepKind.SWITCH_BACK);
            default -> isPrimaryMisplaced() ? onPrimary(StepKind.SWITCHOVER) : List.of();
        };
    }

    private List<TaskStep> onPrimary(StepKind... kinds) {
        return Stream.of(kinds)
                .map(kind -> new TaskStep(kind, situation.primary()))
                .toList();
    }

    boolean stopsServer() {
        return situation.view().primary().isPresent()
                && (isRestart() || steps().stream().anyMatch(step -> step.kind().stopsServer()));
    }

    boolean isPrimaryMisplaced() {
        NodeProfile primary = checks().member(situation.primary()).profile();
        return (operation.action() instanceof OperationAction.Evacuate(Place place) && place.contains(primary))
                || (operation.action() instanceof OperationAction.SwitchSite(String location)
                        && situation
                                .managed()
                                .separates(location, primary.election().location()));
    }

    /// A standby cannot run with a lower limit than its primary. Raised limits therefore reach the standbys first,
    /// and lowered ones need a restart of the primary before them.
    private List<TaskStep> restartSteps(Predicate<NodeId> needed) {
        NodeId primary = situation.primary();
        List<TaskStep> standbys = checks().servers()
                .filter(node -> !node.equals(primary))
                .filter(needed)
                .map(node -> new TaskStep(StepKind.RESTART_STANDBY, node))
                .toList();
        if (!needed.test(primary)) {
            return standbys;
        }
        boolean lowers = situation
                .of(primary)
                .parameters()
                .filter(ParameterReport::lowers)
                .isPresent();
        boolean raises = situation
                .of(primary)
                .parameters()
                .filter(ParameterReport::raises)
                .isPresent();
        List<TaskStep> steps = new ArrayList<>(!lowers || raises ? standbys : List.of());
        steps.add(new TaskStep(
                lowers || successors().candidates().isEmpty() ? StepKind.RESTART_PRIMARY : StepKind.SWITCHOVER,
                primary));
        steps.addAll(lowers ? standbys : List.of());
        return steps;
    }

    /// Unchanged parameters get a new revision if a node has a problem, so that it tries them again.
    boolean isUnnecessary() {
        ManagedState managed = situation.managed();
        return operation.action().changesParameters()
                ? differences().isEmpty() && checks().parameterProblem().isEmpty()
                : steps().isEmpty()
                        && managed.changedBy(operation, situation.now().instant())
                                .equals(managed);
    }

    private List<ClusterParameters.Difference> differences() {
        ClusterParameters parameters = situation.managed().parameters();
        return parameters.differencesTo(parameters.after(operation));
    }

    /// Returns why the cluster is not ready.
    Optional<String> obstacle() {
        TaskReadiness checks = checks();
        return switch (operation.action()) {
            case OperationAction.Configure _, OperationAction.Rollback _ ->
                checks.primaryProblem().or(checks::rejection).or(checks::missingReport);
            case OperationAction.Restart _ ->
                checks.primaryProblem()
                        .or(checks::missingReport)
                        .or(checks::parameterProblem)
                        .or(this::stepObstacle);
            // A pending promotion could still move the primary.
            case OperationAction.Evacuate _, OperationAction.SwitchSite _, OperationAction.DefineSite _ ->
                checks.primaryProblem().or(checks::synchronousShortage).or(this::stepObstacle);
            case OperationAction.SetPolicy change ->
                checks.primaryProblem().or(new PolicyChangeCheck(situation, change)::rejection);
            case OperationAction.SetAccess _, OperationAction.RollbackAccess _, OperationAction.RotatePasswords _ ->
                checks.primaryProblem()
                        .or(checks::rejection)
                        .or(answers()::problem)
                        .or(answers()::missing);
            case OperationAction.Drill _ -> checks.primaryProblem().or(this::drillObstacle);
            case OperationAction.Restore _ -> Optional.empty();
            case OperationAction.Unsupported _ -> Optional.of("this version does not support the action");
        };
    }

    /// A drill is optional, so it must do no harm and must be able to return.
    private Optional<String> drillObstacle() {
        NodeId primary = situation.primary();
        if (situation.view().isEvacuated(primary)
                || checks().member(primary).profile().election().priority() == 0) {
            return Optional.of(
                    situation.primaryName() + " is evacuated or has priority 0, so the drill could not switch back");
        }
        if (successors().staysAsynchronous(primary)) {
            return Optional.of(situation.primaryName() + " has the tag nosync, so the drill could not switch back");
        }
        return checks().standbyProblem()
                .or(() -> checks().servers()
                        .filter(node -> situation.of(node).fitness().isEmpty())
                        .findFirst()
                        .map(node -> "the agent of " + situation.name(node) + " is too old for a drill"))
                .or(() -> situation
                        .fitness()
                        .emptiedTables()
                        .map(why -> why + " by a switchover; use `pgbaton standby switchover` to accept that"))
                .or(() -> situation.fitness().obstacleToRestart(primary))
                .or(() -> situation.fitness().stalledBy(primary, false))
                .or(() -> obstacleTo(steps().getFirst()));
    }

    private Optional<String> stepObstacle() {
        if (operation.action() instanceof OperationAction.SwitchSite && isPrimaryMisplaced()) {
            // The other site becomes electable only after the start.
            return checks().pause()
                    .or(() -> new StandbySite(situation)
                            .leader()
                            .map(checks()::standbyProblem)
                            .orElse(Optional.of("the standby site has no leader")))
                    .or(() -> successors().planned().flatMap(successors()::obstacleInAdvance));
        }
        // A standby that waits for a higher limit can take over only after its own step.
        boolean repairs = isRestart() && checks().servers().anyMatch(checks()::awaitsHigherLimit);
        return steps().stream()
                .filter(step -> !repairs || step.kind() != StepKind.SWITCHOVER)
                .flatMap(step -> obstacleTo(step).stream())
                .findFirst();
    }

    Optional<String> obstacleTo(TaskStep step) {
        return checks().pause()
                .or(() -> isRestart() ? checks().standbyProblem().or(checks()::missingReport) : Optional.empty())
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
                                .orElse("") + (isRestart() ? " and restart " + name : "");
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

    String result() {
        if (operation.action() instanceof OperationAction.SetPolicy) {
            return "the policy is stored";
        }
        if (operation.action().changesAccess()) {
            return "revision " + situation.managed().clientAccess().revision() + " is applied";
        }
        if (operation.action() instanceof OperationAction.RotatePasswords) {
            return "the agents use the new password";
        }
        String pending = checks().runningServers()
                .flatMap(node -> checks().pendingRestart(node).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return (operation.action().changesParameters()
                        ? "revision " + situation.managed().parameters().revision() + " is applied"
                        : "the primary is " + situation.primaryName())
                + (pending.isEmpty() ? "" : "; restart pending for " + pending);
    }

    /// Describes the steps for a dry run. `informed` is whether the nodes' reports are available.
    public OperationStatus.ClusterProgress preview(boolean informed) {
        ClusterId cluster = situation.view().cluster();
        List<String> lines =
                new ArrayList<>(differences().stream().map(Object::toString).toList());
        ClientAccess access = situation.managed().clientAccess();
        lines.addAll(access.rules().differencesTo(access.after(operation)));
        Optional<String> obstacle = informed ? obstacle() : Optional.empty();
        List<String> warnings = new ArrayList<>();
        if (isRestart() && !informed) {
            lines.add(operation.action().describe());
        } else if (obstacle.isEmpty() && isUnnecessary()) {
            return new OperationStatus.ClusterProgress(cluster, Stage.SKIPPED, NOTHING_TO_DO);
        } else if (lines.isEmpty() && operation.action().changesAccess()) {
            lines.add("the rules are unchanged");
        } else if (lines.isEmpty()) {
            lines.addAll(isRestart() ? List.of() : List.of(operation.action().describe()));
            steps().forEach(step -> lines.add(describe(step)));
            steps().stream()
                    .filter(_ -> obstacle.isEmpty())
                    .flatMap(this::warnings)
                    .forEach(warnings::add);
        }

        OperationStatus.ClusterProgress plan =
                new OperationStatus.ClusterProgress(cluster, Stage.WAITING, String.join("; ", lines), lines, List.of());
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
