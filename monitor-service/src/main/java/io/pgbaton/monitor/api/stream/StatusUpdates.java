package io.pgbaton.monitor.api.stream;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.api.http.StatusEssence;
import io.pgbaton.monitor.live.FleetSnapshot;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.RecentEvents;
import io.pgbaton.monitor.live.StreamUpdates;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Streams every event, and a cluster's status whenever it changes. WAL positions and lag change constantly, so
/// they are sent only with another change, or at least every two seconds if the client watches a single cluster.
final class StatusUpdates implements StreamUpdates {

    private static final int MOST_AT_ONCE = 500;
    private static final int BEATS_FOR_ONE = 8;

    private final StreamWish wish;
    private final RecentEvents recent;
    private final FleetSummaries summaries;
    private @Nullable MissedEvents missed;
    private long number;
    private Instant logged = Instant.EPOCH;

    private final Map<ClusterId, Long> said = new HashMap<>();
    private long lookedAtOne;
    private @Nullable String lastOfOne;

    StatusUpdates(StreamWish wish, RecentEvents recent, FleetSummaries summaries, MissedEvents missed) {
        this.wish = wish;
        this.recent = recent;
        this.summaries = summaries;
        this.missed = missed;
        this.number = missed.goesOnAfter();
    }

    /// Reports that events may be missing. `reason` is human-readable.
    record Gap(String reason) {}

    @Override
    public List<Message> look(FleetSnapshot snapshot) {
        List<Message> news = new ArrayList<>();
        if (missed != null) {
            addMissed(missed, news);
            missed = null;
        }
        addEvents(news);
        if (logged.equals(Instant.EPOCH)) {
            logged = snapshot.asOf();
        }
        addStatuses(snapshot, news);
        return news;
    }

    /// Replayed events have IDs with only a timestamp, so a client that disconnects during the replay receives them
    /// again.
    private void addMissed(MissedEvents before, List<Message> news) {
        if (!before.gap().isEmpty()) {
            news.add(new Message("gap", json(new Gap(before.gap()))));
        }
        for (ClusterEvent event : before.events()) {
            logged = later(event.order());
            news.add(new Message("event", json(event), new StreamPlace("0", 0, logged).id()));
        }
    }

    private void addEvents(List<Message> news) {
        RecentEvents.News happened = recent.after(number);
        if (!happened.whole()) {
            news.add(new Message(
                    "gap", json(new Gap("the client fell behind and events were dropped; use GET /api/v1/events to read them"))));
        }
        for (RecentEvents.Numbered next :
                happened.events().stream().limit(MOST_AT_ONCE).toList()) {
            number = next.number();
            logged = later(next.event().order());
            if (wish.wants(next.event())) {
                news.add(new Message("event", json(next.event()), place()));
            }
        }
    }

    private Instant later(Instant time) {
        return time.isAfter(logged) ? time : logged;
    }

    private String place() {
        return new StreamPlace(recent.run(), number, logged).id();
    }

    private void addStatuses(FleetSnapshot snapshot, List<Message> news) {
        int left = MOST_AT_ONCE;
        for (FleetSummaries.Entry entry : snapshot.summaries(summaries).entries()) {
            ClusterId cluster = entry.summary().cluster();
            if (left > 0 && wish.wants(entry.summary()) && isNews(entry, snapshot)) {
                said.put(cluster, entry.changed());
                snapshot.statusText(cluster).ifPresent(status -> news.add(new Message("cluster", status, place())));
                left--;
            }
        }
    }

    private boolean isNews(FleetSummaries.Entry entry, FleetSnapshot snapshot) {
        ClusterId cluster = entry.summary().cluster();
        return said.getOrDefault(cluster, 0L) < entry.changed()
                || (wish.only().isPresent() && hasMoved(cluster, snapshot));
    }

    private boolean hasMoved(ClusterId cluster, FleetSnapshot snapshot) {
        if (snapshot.number() - lookedAtOne < BEATS_FOR_ONE) {
            return false;
        }
        lookedAtOne = snapshot.number();
        String now = snapshot.statusText(cluster).map(StatusEssence::of).orElse(null);
        boolean moved = !Objects.equals(now, lastOfOne);
        lastOfOne = now;
        return moved;
    }

    private static String json(Object value) {
        return new String(JsonCodec.write(value), StandardCharsets.UTF_8);
    }
}
