package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An event that has no time or ID yet. `occurrence` distinguishes events of the same type for the same node and
/// view version.
public record EventDraft(
        EventKind kind,
        @Nullable NodeId node,
        @Nullable RequestId request,
        String occurrence,
        ClusterEvent.Outcome outcome) {

    public static EventDraft of(EventKind kind, String details) {
        return new EventDraft(kind, null, null, "", new ClusterEvent.Outcome(true, kind.severity(), details, Map.of()));
    }

    /// Creates the event for an explanation. It has no request ID, because that would complete the request.
    public static EventDraft explained(Explanation explanation) {
        Explanation.Decided decided = explanation.decided();
        NodeId former = decided.change().former();
        NodeId chosen = decided.change().chosen();
        EventDraft event = EventDraft.of(EventKind.DECISION_EXPLAINED, decided.summary())
                .because(decided.reason())
                .with(Explanation.IN_EVENT, new String(JsonCodec.write(explanation), StandardCharsets.UTF_8));
        NodeId about = chosen == null ? former : chosen;
        return about == null ? event : event.about(about);
    }

    public EventDraft about(NodeId about) {
        return new EventDraft(kind, about, request, occurrence, outcome);
    }

    public EventDraft forRequest(@Nullable RequestId id) {
        return new EventDraft(kind, node, id, occurrence, outcome);
    }

    public EventDraft withOccurrence(String value) {
        return new EventDraft(kind, node, request, value, outcome);
    }

    public EventDraft because(Reason reason) {
        return with("reason", reason.name());
    }

    public EventDraft with(String name, String value) {
        Map<String, String> data = new HashMap<>(outcome.data());
        data.put(name, value);
        return withOutcome(new ClusterEvent.Outcome(outcome.successful(), outcome.severity(), outcome.details(), data));
    }

    public EventDraft with(Map<String, String> facts) {
        Map<String, String> data = new HashMap<>(outcome.data());
        data.putAll(facts);
        return withOutcome(new ClusterEvent.Outcome(outcome.successful(), outcome.severity(), outcome.details(), data));
    }

    public EventDraft failed() {
        return withOutcome(new ClusterEvent.Outcome(false, outcome.severity(), outcome.details(), outcome.data()));
    }

    private EventDraft withOutcome(ClusterEvent.Outcome next) {
        return new EventDraft(kind, node, request, occurrence, next);
    }

    /// Derives the ID from the event's content. A decision that is repeated after a lost acknowledgment therefore
    /// produces the same event ID.
    ClusterEvent toEvent(Situation situation) {
        String name = String.join(
                "|",
                situation.view().cluster().name(),
                Long.toString(situation.view().version()),
                kind.wireName(),
                node == null ? "" : node.toString(),
                request == null ? "" : request.value(),
                occurrence);
        return new ClusterEvent(
                        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                                .toString(),
                        situation.now().instant(),
                        situation.view().cluster(),
                        new ClusterEvent.Subject(
                                kind.wireName(), node, situation.view().term(), request),
                        node == null
                                ? outcome
                                : with("node_name", situation.name(node)).outcome())
                .labelled(situation.view().labels());
    }
}
