package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The result of an agent's last inspection of its server (rule P7). It is empty for a fit server.
///
/// @param nextLimits the [#LIMITS] that a restart would change, with their new values
/// @param answers the responses to recent inspection requests, and to the current task
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Fitness(List<Defect> defects, Map<String, Long> nextLimits, List<Answer> answers) {

    public static final Fitness FIT = new Fitness(List.of(), Map.of(), List.of());

    /// A standby stops replay if it has one of these settings lower than its primary.
    public static final List<String> LIMITS = List.of(
            "max_connections",
            "max_locks_per_transaction",
            "max_prepared_transactions",
            "max_wal_senders",
            "max_worker_processes");

    public Fitness {
        defects = defects == null ? List.of() : List.copyOf(defects);
        nextLimits = nextLimits == null ? Map.of() : Map.copyOf(nextLimits);
        answers = answers == null ? List.of() : List.copyOf(answers);
    }

    /// `problem` is why the agent rejected an operation or failed at a step.
    public record Answer(String token, @Nullable String problem) {}

    public Optional<Answer> answerTo(String token) {
        return answers.stream().filter(answer -> answer.token().equals(token)).findFirst();
    }
}
