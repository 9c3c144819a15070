package io.pgbaton.monitor.api.stream;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.api.StableStatus;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.FleetTick;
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

    private static final int MAX_MESSAGES_PER_TICK = 500;
    private static final int SINGLE_CLUSTER_TICKS = 8;

    private final StreamFilter filter;
    private final RecentEvents recent;
    private final FleetSummaries summaries;
    private @Nullable MissedEvents missed;
    private long number;
    private Instant logged = Instant.EPOCH;

    private final Map<ClusterId, Long> sentEditions = new HashMap<>();
    private long lastComparedTick;
    private @Nullable String lastStableStatus;

    StatusUpdates(StreamFilter filter, RecentEvents recent, FleetSummaries summaries, MissedEvents missed) {
        this.filter = filter;
        this.recent = recent;
        this.summaries = summaries;
        this.missed = missed;
        this.number = missed.resumeAfter();
    }

    /// Reports that events may be missing. `reason` is human-readable.
    record Gap(String reason) {}

    /// Reports that a cluster whose status was sent has left the fleet.
    record Removed(ClusterId cluster) {}

    @Override
    public List<Message> poll(FleetTick snapshot) {
        List<Message> messages = new ArrayList<>();
        if (missed != null) {
            addMissed(missed, messages);
            missed = null;
        }
        addEvents(messages);
        if (logged.equals(Instant.EPOCH)) {
            logged = snapshot.asOf();
        }
        addStatuses(snapshot, messages);
        addRemovals(snapshot, messages);
        return messages;
    }

    /// Replayed events have IDs with only a timestamp, so a client that disconnects during the replay receives them
    /// again.
    private void addMissed(MissedEvents before, List<Message> messages) {
        if (!before.gap().isEmpty()) {
            messages.add(new Message("gap", json(new Gap(before.gap()))));
        }
        for (ClusterEvent event : before.events()) {
            logged = later(event.order());
            messages.add(new Message("event", json(event), new StreamCursor("0", 0, logged).id()));
        }
    }

    private void addEvents(List<Message> messages) {
        RecentEvents.Batch batch = recent.after(number);
        if (!batch.complete()) {
            messages.add(new Message(
                    "gap",
                    json(new Gap(
                            "the client fell behind and events were dropped; use GET /api/v1/events to read them"))));
        }
        for (RecentEvents.Numbered next :
                batch.events().stream().limit(MAX_MESSAGES_PER_TICK).toList()) {
            number = next.number();
            logged = later(next.event().order());
            if (filter.matches(next.event())) {
                messages.add(new Message("event", json(next.event()), cursorId()));
            }
        }
    }

    private Instant later(Instant time) {
        return time.isAfter(logged) ? time : logged;
    }

    private String cursorId() {
        return new StreamCursor(recent.run(), number, logged).id();
    }

    private void addStatuses(FleetTick snapshot, List<Message> messages) {
        int left = MAX_MESSAGES_PER_TICK;
        for (FleetSummaries.Entry entry : snapshot.summaries(summaries).entries()) {
            ClusterId cluster = entry.summary().cluster();
            if (left > 0 && filter.matches(entry.summary()) && hasChanged(entry, snapshot)) {
                sentEditions.put(cluster, entry.changed());
                snapshot.statusText(cluster)
                        .ifPresent(status -> messages.add(new Message("cluster", status, cursorId())));
                left--;
            }
        }
    }

    private void addRemovals(FleetTick snapshot, List<Message> messages) {
        for (FleetSummaries.Removal removal : snapshot.summaries(summaries).removals()) {
            if (sentEditions.remove(removal.cluster()) != null) {
                messages.add(new Message("removed", json(new Removed(removal.cluster())), cursorId()));
            }
        }
    }

    private boolean hasChanged(FleetSummaries.Entry entry, FleetTick snapshot) {
        ClusterId cluster = entry.summary().cluster();
        return sentEditions.getOrDefault(cluster, 0L) < entry.changed()
                || (filter.onlyCluster().isPresent() && hasWalProgress(cluster, snapshot));
    }

    private boolean hasWalProgress(ClusterId cluster, FleetTick snapshot) {
        if (snapshot.number() - lastComparedTick < SINGLE_CLUSTER_TICKS) {
            return false;
        }
        lastComparedTick = snapshot.number();
        String now = snapshot.statusText(cluster).map(StableStatus::of).orElse(null);
        boolean moved = !Objects.equals(now, lastStableStatus);
        lastStableStatus = now;
        return moved;
    }

    private static String json(Object value) {
        return new String(JsonCodec.write(value), StandardCharsets.UTF_8);
    }
}
