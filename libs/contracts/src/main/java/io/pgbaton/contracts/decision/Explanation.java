package io.pgbaton.contracts.decision;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The explanation of a decision: the evidence with its source and age, the candidates and why each was or was not
/// selected, and the duration of each phase. It is sent as JSON in the data of a `decision_explained` event, under
/// [#IN_EVENT].
///
/// `phases` are milliseconds since clients were last known to be able to write: "detected", "frozen", "answered",
/// "decided" and "promoted". They are absent if the service did not observe that moment. `answers` are the promises
/// of the election in the order received. `waitedFor` describes the last promise that was awaited and what delayed
/// it; it is null if there was no election or this is unknown.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Explanation(
        Instant at,
        Decided decided,
        List<Observation> evidence,
        List<Weighed> candidates,
        Map<String, Long> phases,
        List<Answer> answers,
        @Nullable String waitedFor) {

    public static final String IN_EVENT = "explanation";

    /// The maximum length of each list, which bounds the size of the Kafka record.
    public static final int MOST = 32;

    @JsonCreator
    public Explanation {
        evidence = evidence == null ? List.of() : evidence.stream().limit(MOST).toList();
        candidates =
                candidates == null ? List.of() : candidates.stream().limit(MOST).toList();
        phases = phases == null ? Map.of() : Map.copyOf(phases);
        answers = answers == null ? List.of() : answers.stream().limit(MOST).toList();
    }

    /// Creates the explanation of a decision that needed no election.
    public Explanation(
            Instant at,
            Decided decided,
            List<Observation> evidence,
            List<Weighed> candidates,
            Map<String, Long> phases) {
        this(at, decided, evidence, candidates, phases, List.of(), null);
    }

    public enum Kind {
        FAILOVER,
        SWITCHOVER,
        /// The same node remains primary in a new term.
        REAFFIRMED,
        /// The primary is unavailable and failover is blocked.
        REFUSED,
        HALTED
    }

    /// The decision. `cause` is what triggered it, `reason` is why it had this result, and `summary` is one
    /// sentence.
    public record Decided(Kind kind, Reason cause, Reason reason, Change change, String summary) {}

    /// The old and new primary, the term, and the bytes of the old primary's known WAL that the new one lacks. A
    /// value is null if it is unknown or does not apply.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Change(
            Term term,
            @Nullable NodeId former,
            @Nullable NodeId chosen,
            @Nullable Long gapBytes) {}

    /// One node's last report, and its age at the time of the decision. The age is null if the node never reported.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Observation(
            NodeId observer,
            String name,
            String says,
            @Nullable Long ageMillis) {}

    /// An evaluated candidate; the best is listed first. `why` explains why it was or was not selected. `end` is
    /// null if the node did not respond.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Weighed(
            NodeId node, String name, @Nullable Lsn end, boolean chosen, String why) {}

    /// A promise. `readMillis` has the same origin as the phases. `steps` are the milliseconds spent in each
    /// [FreezeAnswer.Step] and in [#BUS]; older agents do not report them.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Answer(NodeId node, String name, long readMillis, Map<String, Long> steps) {

        /// The time that the agent cannot measure: transit through Kafka in both directions, and queuing in the
        /// agent.
        public static final String BUS = "bus";

        public Answer {
            steps = steps == null ? Map.of() : Map.copyOf(steps);
        }
    }
}
