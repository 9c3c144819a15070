package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.live.ClusterSummary;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.FleetTick;
import io.pgbaton.monitor.live.StreamUpdates;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Updates an open fleet page with the summaries that have changed and the clusters that were removed.
final class FleetPageUpdates implements StreamUpdates {

    private final FleetSummaries summaries;
    private final Predicate<ClusterId> visible;
    private final PageKeepAlive page;
    private long seen;

    /// The clusters that the page may be showing. A removed cluster has no labels, so `visible` can reject it.
    private final Set<ClusterId> shown = new HashSet<>();

    /// `seen` is the edition that the page already has, or 0 for none.
    FleetPageUpdates(FleetSummaries summaries, Predicate<ClusterId> visible, String run, long seen) {
        this.summaries = summaries;
        this.visible = visible;
        this.page = new PageKeepAlive(run);
        this.seen = seen;
        summaries.each(visible).forEach(summary -> shown.add(summary.cluster()));
    }

    /// The format of `GET /api/v1/fleet`, with only the changed clusters.
    private record Changed(long edition, List<ClusterSummary> clusters, List<ClusterId> removed) {}

    @Override
    public List<Message> poll(FleetTick snapshot) {
        List<Message> messages = new ArrayList<>(page.poll(snapshot));
        FleetSummaries.Edition edition = summaries.current();
        if (edition.edition() == seen) {
            return messages;
        }
        List<ClusterSummary> changed = edition.changedSince(seen).stream()
                .filter(summary -> visible.test(summary.cluster()))
                .toList();
        changed.forEach(summary -> shown.add(summary.cluster()));
        List<ClusterId> removed = edition.removedSince(seen).stream()
                .filter(cluster -> shown.contains(cluster) || visible.test(cluster))
                .toList();
        removed.forEach(shown::remove);
        if (!changed.isEmpty() || !removed.isEmpty()) {
            Changed message = new Changed(edition.edition(), changed, removed);
            messages.add(new Message("summaries", new String(JsonCodec.write(message), StandardCharsets.UTF_8)));
        }
        seen = edition.edition();
        return messages;
    }
}
