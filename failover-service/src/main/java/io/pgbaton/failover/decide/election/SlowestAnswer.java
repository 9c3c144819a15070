package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.ReceivedAnswer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports which response the election of `next` waited for, between its opening in the decision log and its
/// decision (rule F4). It is used for explanations only.
record SlowestAnswer(Situation situation, Term next, FreezeAnswers responses) {

    /// Returns the responses in the order in which they were read. Among those read together, the slowest is last.
    List<Explanation.Answer> answers() {
        return situation.view().members().stream()
                .flatMap(member -> answer(member).stream())
                .sorted(Comparator.comparingLong(Explanation.Answer::readMillis)
                        .thenComparingLong(answer -> ownMillis(answer.steps())))
                .toList();
    }

    /// Describes the nodes that had not promised at the timeout, or else the last promise and its longest step.
    @Nullable
    String last() {
        List<NodeId> silent = Stream.concat(responses.missing().stream(), responses.alive().stream())
                .toList();
        if (!silent.isEmpty()) {
            return silent.stream().map(situation::name).collect(Collectors.joining(", "))
                    + " (no promise before the election timeout)";
        }
        return answers().reversed().stream()
                .filter(answer -> responses.promised().isEmpty() || responses.isStandby(answer.node()))
                .findFirst()
                .flatMap(this::describe)
                .orElse(null);
    }

    private Optional<String> describe(Explanation.Answer answer) {
        return frozenMillis().map(since -> {
            String took = answer.name() + ", " + (answer.readMillis() - since) + " ms";
            return answer.steps().entrySet().stream()
                    .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                    .map(longest -> took + ", of which " + longest.getValue() + " ms: " + describe(longest.getKey()))
                    .orElse(took);
        });
    }

    private static String describe(String step) {
        return Stream.of(FreezeAnswer.Step.values())
                .filter(known -> known.key().equals(step))
                .map(FreezeAnswer.Step::words)
                .findFirst()
                .orElse("delivery through Kafka, or a busy agent");
    }

    private Optional<Explanation.Answer> answer(ClusterView.Member member) {
        return situation
                .of(member.node())
                .answeredTo(next)
                .filter(answered -> answered.last().position() != null)
                .flatMap(answered -> new PhaseTimes(situation)
                        .at(answered.at())
                        .map(read -> new Explanation.Answer(
                                member.node(), situation.name(member.node()), read, steps(answered, read))));
    }

    /// The time of steps that this version does not know is counted as Kafka time.
    private Map<String, Long> steps(ReceivedAnswer answered, long read) {
        Map<String, Long> steps = new LinkedHashMap<>();
        for (FreezeAnswer.Step step : FreezeAnswer.Step.values()) {
            answered.steps().stream()
                    .filter(took -> took.step().equals(step.key()))
                    .forEach(took -> steps.put(step.key(), took.millis()));
        }
        if (!steps.isEmpty()) {
            long own = ownMillis(steps);
            frozenMillis().ifPresent(since -> steps.put(Explanation.Answer.BUS, Math.max(0, read - since - own)));
        }
        return steps;
    }

    private static long ownMillis(Map<String, Long> steps) {
        return steps.entrySet().stream()
                .filter(step -> !step.getKey().equals(Explanation.Answer.BUS))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private Optional<Long> frozenMillis() {
        return Optional.ofNullable(new PhaseTimes(situation).soFar().get("frozen"));
    }
}
