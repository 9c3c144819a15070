package io.pgbaton.failover.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Completes the view's `Reign` with the system identifier and timeline from the new primary's heartbeat.
final class ConfirmedReign {

    private ConfirmedReign() {}

    static ClusterView.Reign of(ClusterView.Reign before, Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        Timeline timeline = wal == null ? before.timeline() : wal.timeline();
        return new ClusterView.Reign(
                before.term(),
                heartbeat.node(),
                before.systemId() == null ? heartbeat.server().systemId() : before.systemId(),
                timeline,
                opened(before, timeline),
                timeline == null ? before.before() : null);
    }

    /// Drops the timelines that other terms opened with this number or a higher one (rule R4). A reaffirmed primary
    /// keeps its timeline and opens none (rule F10).
    private static List<ClusterView.Opened> opened(ClusterView.Reign before, @Nullable Timeline timeline) {
        if (timeline == null || timeline.equals(before.timeline())) {
            return before.opened();
        }
        Stream<ClusterView.Opened> older =
                before.opened().stream().filter(entry -> entry.timeline().compareTo(timeline) < 0);
        return Stream.concat(older, Stream.of(new ClusterView.Opened(timeline, before.term())))
                .toList();
    }
}
