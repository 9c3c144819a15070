package io.pgbaton.monitor.live;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The data that all streams share during one tick: the tick number, the events since the previous tick, and lazily
/// computed cluster statuses.
public final class FleetTick {

    private final long number;
    private final LiveFleet fleet;
    private final List<ClusterEvent> events;
    private final Map<ClusterId, Optional<ClusterStatus>> statuses = new HashMap<>();
    private final Map<ClusterId, Optional<String>> texts = new HashMap<>();

    private FleetSummaries.@Nullable Edition summaries;

    FleetTick(long number, LiveFleet fleet, List<ClusterEvent> events) {
        this.number = number;
        this.fleet = fleet;
        this.events = List.copyOf(events);
    }

    public long number() {
        return number;
    }

    /// See [LiveFleet#isCurrent].
    public boolean isCurrent() {
        return fleet.isCurrent();
    }

    public Instant asOf() {
        return fleet.instant();
    }

    /// Returns the events since the previous tick.
    public List<ClusterEvent> events() {
        return events;
    }

    public List<ClusterId> clusters() {
        return fleet.names();
    }

    public Optional<ClusterSnapshot> now(ClusterId cluster) {
        return fleet.now(cluster);
    }

    public Optional<ClusterStatus> status(ClusterId cluster) {
        return statuses.computeIfAbsent(cluster, name -> fleet.now(name).map(StatusReport::of));
    }

    /// Returns the summaries that streams use to detect changes. They are captured once, before any status is
    /// computed, so a later change is sent in the next tick.
    public FleetSummaries.Edition summaries(FleetSummaries all) {
        if (summaries == null) {
            summaries = all.current();
        }
        return summaries;
    }

    /// Returns the status as JSON, serialized once for all streams.
    public Optional<String> statusText(ClusterId cluster) {
        return texts.computeIfAbsent(
                cluster,
                name -> status(name).map(status -> new String(JsonCodec.write(status), StandardCharsets.UTF_8)));
    }
}
