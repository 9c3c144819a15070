package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.membership.StandbySite;
import io.pgbaton.failover.decide.state.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The steps that an operation needs in a cluster's current state.
public record TaskPlan(Situation situation, Operation operation) {

    static final String NOTHING_TO_DO = "nothing to do";

    TaskReadiness checks() {
        return new TaskReadiness(situation, operation);
    }

    SuccessorChoice successors() {
        return new SuccessorChoice(situation, checks());
    }

    boolean isRestart() {
        return operation.action() instanceof OperationAction.Restart;
    }

    List<TaskStep> steps() {
        if (operation.action() instanceof OperationAction.Restart restart) {
            return restartSteps(node -> !Boolean.TRUE.equals(restart.pending())
                    || !checks().pendingRestart(node).isEmpty());
        }
        if (operation.action().changesParameters()) {
            return List.of(new TaskStep(StepKind.AWAIT_PARAMETERS, situation.primary()));
        }
        return isPrimaryMisplaced() ? List.of(new TaskStep(StepKind.SWITCHOVER, situation.primary())) : List.of();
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
            case OperationAction.Restore _ -> Optional.empty();
            case OperationAction.Unsupported _ -> Optional.of("this version does not support the action");
        };
    }

    private Optional<String> stepObstacle() {
        if (operation.action() instanceof OperationAction.SwitchSite && isPrimaryMisplaced()) {
            // The other site becomes electable only after the start.
            return checks().pause()
                    .or(() -> new StandbySite(situation)
                            .leader()
                            .map(checks()::standbyProblem)
                            .orElse(Optional.of("the standby site has no leader")));
        }
        return steps().stream().flatMap(step -> obstacleTo(step).stream()).findFirst();
    }

    Optional<String> obstacleTo(TaskStep step) {
        return checks().pause()
                .or(() -> isRestart() ? checks().standbyProblem().or(checks()::missingReport) : Optional.empty())
                .or(() -> step.kind() == StepKind.SWITCHOVER
                        ? successors().obstacle()
                        : successors().refusal(new Request.ServeNode(step.node(), ServiceAction.RESTART)));
    }

    String describe(TaskStep step) {
        String name = situation.name(step.node());
        return switch (step.kind()) {
            case AWAIT_PARAMETERS -> "apply the parameters";
            case RESTART_STANDBY ->
                "restart standby " + name + (blocksCommits(step.node()) ? ", which blocks synchronous commits" : "");
            case RESTART_PRIMARY -> "restart primary " + name + " in place";
            case SWITCHOVER -> "switch over from " + name + (isRestart() ? " and restart it" : "");
        };
    }

    private boolean blocksCommits(NodeId standby) {
        return situation
                .view()
                .policy()
                .commitsWaitFor()
                .filter(set ->
                        set.has(standby) && set.required() == set.standbys().size())
                .isPresent();
    }

    String result() {
        if (operation.action() instanceof OperationAction.SetPolicy) {
            return "the policy is stored";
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
        Optional<String> obstacle = informed ? obstacle() : Optional.empty();
        if (isRestart() && !informed) {
            lines.add(operation.action().describe());
        } else if (obstacle.isEmpty() && isUnnecessary()) {
            return new OperationStatus.ClusterProgress(cluster, Stage.SKIPPED, NOTHING_TO_DO);
        } else if (lines.isEmpty()) {
            lines.addAll(isRestart() ? List.of() : List.of(operation.action().describe()));
            steps().forEach(step -> lines.add(describe(step)));
        }

        obstacle.ifPresent(why -> lines.add("not ready: " + why));
        if (!informed) {
            lines.add("readiness not checked, because another failover service owns the cluster");
        }
        return new OperationStatus.ClusterProgress(
                cluster, obstacle.isPresent() ? Stage.FAILED : Stage.WAITING, String.join("; ", lines));
    }
}
