package io.pgbaton.notifier;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import java.time.Instant;
import java.util.Map;

/// Creates sample events for previews.
final class SampleEvent {

    private static final ClusterId CLUSTER = new ClusterId("orders");

    private SampleEvent() {}

    /// Returns an event from node 2 in term 5.
    static Notice of(EventKind kind, Instant now) {
        ClusterEvent event = new ClusterEvent(
                "preview",
                now,
                CLUSTER,
                new ClusterEvent.Subject(kind.wireName(), new NodeId(2), new Term(5), null),
                new ClusterEvent.Outcome(true, kind.severity(), kind.meaning(), Map.of("lsn", "0/5000060")));
        Notice notice = Notice.of(event);
        return notice.transition() == IncidentTransition.PASSES
                ? notice
                : notice.withTransition(notice.transition(), "inc_preview");
    }
}
