package io.pgbaton.failover.trace;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.text.Traceparent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The spans of a change of primary, built from its final event: a root span with one child per phase.
record ChangeSpans(ClusterEvent event, Traceparent trace, String name) {

    private static final int INTERNAL = 1;

    /// Returns empty if the event does not complete a change or has no trace context.
    static Optional<ChangeSpans> of(ClusterEvent event) {
        Optional<String> name = event.knownKind().flatMap(kind -> switch (kind) {
            case FAILOVER_PROMOTE -> Optional.of("failover");
            case STANDBY_SWITCHOVER -> Optional.of("switchover");
            default -> Optional.empty();
        });
        return name.flatMap(spanName -> Traceparent.parse(event.outcome().data().get(Traceparent.NAME))
                .map(trace -> new ChangeSpans(event, trace, spanName)));
    }

    List<OtlpSpan> spans() {
        List<ChangePhase> phases = ChangePhase.of(event);
        long length = phases.isEmpty() ? 0 : phases.getLast().to();
        List<OtlpSpan> spans = new ArrayList<>();
        spans.add(span(trace.span(), null, new ChangePhase(name, 0, length), length));
        phases.forEach(phase -> spans.add(span(trace.child(phase.name()), trace.span(), phase, length)));
        return spans;
    }

    /// The event's time is the end of the change, `length` milliseconds after its start.
    private OtlpSpan span(String id, @Nullable String parent, ChangePhase phase, long length) {
        Instant start = event.at().minusMillis(length);
        return new OtlpSpan(
                trace.trace(),
                id,
                parent,
                phase.name(),
                INTERNAL,
                OtlpSpan.nanos(start.plusMillis(phase.from())),
                OtlpSpan.nanos(start.plusMillis(phase.to())),
                attributes(),
                new OtlpSpan.Status(event.outcome().successful() ? 1 : 2));
    }

    private List<OtlpSpan.Attribute> attributes() {
        List<OtlpSpan.Attribute> attributes = new ArrayList<>();
        attributes.add(OtlpSpan.Attribute.of("pgbaton.cluster", event.cluster()));
        attributes.add(OtlpSpan.Attribute.of("pgbaton.term", event.subject().term()));
        attributes.add(OtlpSpan.Attribute.of("pgbaton.event", event.id()));
        Optional.ofNullable(event.subject().node())
                .ifPresent(primary -> attributes.add(OtlpSpan.Attribute.of("pgbaton.node", primary)));
        Optional.ofNullable(event.outcome().data().get("reason"))
                .ifPresent(reason -> attributes.add(OtlpSpan.Attribute.of("pgbaton.reason", reason)));
        return attributes;
    }
}
