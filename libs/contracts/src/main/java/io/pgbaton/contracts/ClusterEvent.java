package io.pgbaton.contracts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.contracts.text.PrintableText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An event in a cluster, for operators and for consuming applications. In Kafka it is a CloudEvent.
///
/// `id` is globally unique, so consumers can deduplicate by it. It is restricted to characters that are safe in
/// e-mail headers and URLs. `kind` is a string so that older consumers can pass on kinds that were added later.
///
/// `at` is the producer's wall-clock time. `logged` is the broker's append time, which the consumer takes from the
/// Kafka record; it is null when the event is written. Events are ordered by `logged`, because host clocks can
/// differ.
///
/// `labels` are the labels of the cluster, or of the reporting node, and let subscribers filter events.
///
/// Text is truncated to a length that suits the web UI, e-mail and terminals.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ClusterEvent(
        String id,
        Instant at,
        ClusterId cluster,
        Subject subject,
        Outcome outcome,
        @Nullable Instant logged,
        Map<String, String> labels) {

    /// Orders events by append time, newest first. Ties keep their order, so the input must already order them.
    public static final Comparator<ClusterEvent> NEWEST_FIRST =
            Comparator.comparing(ClusterEvent::order).reversed();

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._:-]{1,100}");
    private static final Duration MAX_CLOCK_LEAD = Duration.ofDays(1);
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_DETAILS_LENGTH = 4_000;
    private static final int MAX_VALUE_LENGTH = 16_000;
    private static final int MAX_DATA_ENTRIES = 100;

    @JsonCreator
    public ClusterEvent {
        labels = labels == null ? Map.of() : Labels.of(labels);
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "invalid event id \"" + id + "\": use 1 to 100 characters from A-Z, a-z, 0-9, ., _, : and -");
        }
    }

    public ClusterEvent(String id, Instant at, ClusterId cluster, Subject subject, Outcome outcome) {
        this(id, at, cluster, subject, outcome, null, Map.of());
    }

    public ClusterEvent labelled(Map<String, String> sorted) {
        return new ClusterEvent(id, at, cluster, subject, outcome, logged, sorted);
    }

    public ClusterEvent loggedAt(Instant brokerTime) {
        return new ClusterEvent(id, datedBy(brokerTime).at(), cluster, subject, outcome, brokerTime, labels);
    }

    /// Replaces `at` with the broker's time if the producer's clock is more than a day ahead of it.
    public ClusterEvent datedBy(Instant brokerTime) {
        return at.isAfter(brokerTime.plus(MAX_CLOCK_LEAD))
                ? new ClusterEvent(id, brokerTime, cluster, subject, outcome, logged, labels)
                : this;
    }

    /// Returns the timestamp by which events are sorted.
    public Instant order() {
        return logged == null ? at : logged;
    }

    /// What the event is about. `node` is null for the cluster as a whole, `term` is the current term, and
    /// `request` is the operator request that caused the event.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Subject(
            String kind,
            @Nullable NodeId node,
            Term term,
            @Nullable RequestId request) {

        public Subject {
            kind = PrintableText.shortened(kind, MAX_NAME_LENGTH);
        }
    }

    /// The result. `details` is a human-readable message; `data` holds the same facts in machine-readable form.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Outcome(boolean successful, Severity severity, String details, Map<String, String> data) {

        public Outcome {
            details = PrintableText.shortened(details, MAX_DETAILS_LENGTH);
            data = data == null ? Map.of() : bounded(data);
        }

        private static Map<String, String> bounded(Map<String, String> data) {
            return data.entrySet().stream()
                    .limit(MAX_DATA_ENTRIES)
                    .collect(Collectors.toUnmodifiableMap(
                            fact -> PrintableText.shortened(fact.getKey(), MAX_NAME_LENGTH),
                            fact -> PrintableText.shortened(fact.getValue(), MAX_VALUE_LENGTH),
                            (first, _) -> first));
        }
    }

    public Optional<EventKind> knownKind() {
        return EventKind.named(subject.kind());
    }
}
