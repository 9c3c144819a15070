package io.pgbaton.monitor.live;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.monitor.fleet.EventFilter;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Buffers recent events in arrival order, deduplicated and numbered, so that a stream can resume after a sequence
/// number without gaps or repeats.
@ApplicationScoped
public class RecentEvents {

    private static final int CAPACITY = 10_000;
    /// Registers the listener before the Kafka consumers start.
    private static final int STARTUP_PRIORITY = 1;

    private final LinkedHashMap<String, Numbered> byId = new LinkedHashMap<>();
    private final String run = Long.toString(System.currentTimeMillis(), 36);
    private long last;
    private long lastEvicted;

    /// An event with its sequence number. Numbers are consecutive and restart with each process.
    public record Numbered(long number, ClusterEvent event) {}

    /// Events, oldest first. `complete` is false if some have already been evicted.
    public record Batch(List<Numbered> events, boolean complete) {}

    void start(@Observes @Priority(STARTUP_PRIORITY) StartupEvent started, LiveFleet fleet) {
        fleet.onEvent(this::add);
    }

    public synchronized void add(ClusterEvent event) {
        if (byId.putIfAbsent(event.id(), new Numbered(last + 1, event)) != null) {
            return;
        }
        last++;
        if (byId.size() > CAPACITY) {
            lastEvicted = byId.pollFirstEntry().getValue().number();
        }
    }

    /// Returns the ID of the process that assigned the sequence numbers.
    public String run() {
        return run;
    }

    public synchronized long last() {
        return last;
    }

    /// Returns the matching events, newest first.
    List<ClusterEvent> newest(EventFilter filter) {
        return after(0).events().reversed().stream()
                .map(Numbered::event)
                .filter(filter::matches)
                .sorted(ClusterEvent.NEWEST_FIRST)
                .limit(filter.limit())
                .toList();
    }

    /// Returns the events after a sequence number; 0 returns all buffered events.
    public synchronized Batch after(long number) {
        List<Numbered> found = new ArrayList<>();
        for (Numbered event : byId.sequencedValues().reversed()) {
            if (event.number() <= number) {
                break;
            }
            found.add(event);
        }
        return new Batch(found.reversed(), number >= lastEvicted);
    }
}
