package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.live.ClusterSummary;
import io.pgbaton.monitor.live.FleetSnapshot;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.StreamUpdates;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Updates an open fleet page with the summaries that have changed.
final class FleetPageUpdates implements StreamUpdates {

    private final FleetSummaries summaries;
    private final Predicate<ClusterId> visible;
    private final RunningPage page;
    private long seen;

    /// `seen` is the edition that the page already has, or 0 for none.
    FleetPageUpdates(FleetSummaries summaries, Predicate<ClusterId> visible, String run, long seen) {
        this.summaries = summaries;
        this.visible = visible;
        this.page = new RunningPage(run);
        this.seen = seen;
    }

    /// The format of `GET /api/v1/fleet`, with only the changed clusters.
    private record Changed(long edition, List<ClusterSummary> clusters) {}

    @Override
    public List<Message> look(FleetSnapshot snapshot) {
        List<Message> news = new ArrayList<>(page.look(snapshot));
        if (summaries.whole().edition() == seen) {
            return news;
        }
        FleetSummaries.Look look = summaries.look(visible);
        List<ClusterSummary> changed = look.changedSince(seen);
        if (!changed.isEmpty()) {
            Changed message = new Changed(look.edition(), changed);
            news.add(new Message("summaries", new String(JsonCodec.write(message), StandardCharsets.UTF_8)));
        }
        seen = look.edition();
        return news;
    }
}
