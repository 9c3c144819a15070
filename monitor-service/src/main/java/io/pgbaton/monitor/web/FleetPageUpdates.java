package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.live.ClusterSummary;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.FleetTick;
import io.pgbaton.monitor.live.StreamUpdates;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Updates an open fleet page with the summaries that have changed.
final class FleetPageUpdates implements StreamUpdates {

    private final FleetSummaries summaries;
    private final Predicate<ClusterId> visible;
    private final PageKeepAlive page;
    private long seen;

    /// `seen` is the edition that the page already has, or 0 for none.
    FleetPageUpdates(FleetSummaries summaries, Predicate<ClusterId> visible, String run, long seen) {
        this.summaries = summaries;
        this.visible = visible;
        this.page = new PageKeepAlive(run);
        this.seen = seen;
    }

    /// The format of `GET /api/v1/fleet`, with only the changed clusters.
    private record Changed(long edition, List<ClusterSummary> clusters) {}

    @Override
    public List<Message> poll(FleetTick snapshot) {
        List<Message> messages = new ArrayList<>(page.poll(snapshot));
        if (summaries.current().edition() == seen) {
            return messages;
        }
        FleetSummaries.Edition edition = summaries.visibleTo(visible);
        List<ClusterSummary> changed = edition.changedSince(seen);
        if (!changed.isEmpty()) {
            Changed message = new Changed(edition.edition(), changed);
            messages.add(new Message("summaries", new String(JsonCodec.write(message), StandardCharsets.UTF_8)));
        }
        seen = edition.edition();
        return messages;
    }
}
