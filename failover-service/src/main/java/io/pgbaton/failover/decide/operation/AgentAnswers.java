package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Optional;
import java.util.stream.Stream;

/// The agents' responses to the validation of a task, or to a step that they execute.
record AgentAnswers(TaskReadiness checks) {

    /// Returns why an operation whose steps the agents execute cannot start.
    Optional<String> obstacle() {
        return checks.primaryProblem().or(checks::rejection).or(this::problem).or(this::missing);
    }

    /// In a dry run, no agent knows the task, and only its support for the action is checked.
    Optional<String> missing() {
        return nodes().filter(node -> task().isPresent()
                        ? answer(node).isEmpty()
                        : !situation().isReporting(node)
                                || situation().of(node).fitness().isEmpty())
                .findFirst()
                .map(node ->
                        "the agent of " + situation().name(node) + " has not responded; check its version and its log");
    }

    Optional<String> problem() {
        return nodes().flatMap(node ->
                        answer(node)
                                .map(Fitness.Answer::problem)
                                .map(why -> situation().name(node) + ": " + why)
                                .stream())
                .findFirst();
    }

    private Stream<NodeId> nodes() {
        return checks.kind().respondents(checks);
    }

    private Optional<Fitness.Answer> answer(NodeId node) {
        return task().flatMap(
                        task -> situation().of(node).fitness().flatMap(fitness -> fitness.answerTo(task.token())));
    }

    private Optional<OperationTask> task() {
        return Optional.ofNullable(situation().managed().task())
                .filter(task -> task.operation().equals(checks.operation()));
    }

    private Situation situation() {
        return checks.situation();
    }
}
