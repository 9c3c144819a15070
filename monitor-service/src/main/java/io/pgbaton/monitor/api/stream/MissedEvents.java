package io.pgbaton.monitor.api.stream;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.live.RecentEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The events that a client missed while disconnected, oldest first, and the sequence number after which live
/// delivery resumes.
///
/// @param gap why the list may be incomplete; empty if it is complete
record MissedEvents(List<ClusterEvent> events, long resumeAfter, String gap) {

    /// The maximum skew between Kafka partitions, which are read in parallel.
    private static final Duration OVERLAP = Duration.ofSeconds(10);

    private static final int MAX_EVENTS = 5_000;

    /// For a new client, which starts with the next event.
    static MissedEvents none(RecentEvents recent) {
        return new MissedEvents(List.of(), recent.last(), "");
    }

    /// Returns the events after a cursor. The result is exact while this process still has them in memory.
    /// Otherwise they are read from the history database, and the ten seconds before the cursor are repeated.
    static MissedEvents since(StreamCursor cursor, StreamFilter streamFilter, RecentEvents recent, History history) {
        if (cursor.run().equals(recent.run()) && recent.after(cursor.number()).complete()) {
            return new MissedEvents(List.of(), cursor.number(), "");
        }
        long last = recent.last();
        Instant from = cursor.logged().minus(OVERLAP);
        Map<String, ClusterEvent> found = new HashMap<>();
        recent.after(0).events().stream()
                .map(RecentEvents.Numbered::event)
                .filter(event -> !event.order().isBefore(from) && streamFilter.matches(event))
                .forEach(event -> found.put(event.id(), event));
        String gap = "";
        try {
            List<ClusterEvent> stored = history.events(filter(streamFilter, from));
            stored.stream().filter(streamFilter::matches).forEach(event -> found.put(event.id(), event));
            if (stored.size() == MAX_EVENTS) {
                gap = "too many events to replay; use GET /api/v1/events to read the rest";
            }
        } catch (History.Unavailable e) {
            gap = e.getMessage() + "; only the events in memory are replayed";
        }
        return new MissedEvents(
                found.values().stream()
                        .sorted(Comparator.comparing(ClusterEvent::order))
                        .toList(),
                last,
                gap);
    }

    private static EventFilter filter(StreamFilter streamFilter, Instant from) {
        return new EventFilter(
                streamFilter.onlyCluster(),
                Optional.empty(),
                Optional.empty(),
                MAX_EVENTS,
                Optional.empty(),
                streamFilter.labels(),
                streamFilter.minSeverity(),
                new EventFilter.Window(from, EventFilter.Window.ALL.to(), Optional.empty()),
                true);
    }
}
