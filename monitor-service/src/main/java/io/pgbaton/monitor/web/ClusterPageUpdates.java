package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.live.FleetTick;
import io.pgbaton.monitor.live.StreamUpdates;
import io.pgbaton.service.access.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// Updates an open cluster page with changed HTML fragments, new-event notifications and one chart point per
/// second.
final class ClusterPageUpdates implements StreamUpdates {

    private static final int RENDER_TICKS = 2;
    private static final int CHART_TICKS = 4;

    private final ClusterId cluster;
    private final FailoverParameters settings;
    private final Caller caller;
    private final EventPageUpdates events;
    private final Map<String, String> lastSent = new HashMap<>();

    ClusterPageUpdates(ClusterId cluster, FailoverParameters settings, Caller caller, String run) {
        this.cluster = cluster;
        this.settings = settings;
        this.caller = caller;
        this.events = new EventPageUpdates(cluster::equals, run);
    }

    @Override
    public List<Message> poll(FleetTick snapshot) {
        List<Message> messages = new ArrayList<>(events.poll(snapshot));
        if (snapshot.number() % RENDER_TICKS == 0 && snapshot.now(cluster).isEmpty()) {
            return List.of(new Message("removed", cluster.name()));
        }
        if (!caller.sees(cluster)) {
            return List.of(); // a label change revoked the caller's access
        }
        boolean hasNewEvents =
                messages.stream().anyMatch(message -> message.name().equals("happened"));
        if (lastSent.isEmpty() || hasNewEvents || snapshot.number() % RENDER_TICKS == 0) {
            snapshot.now(cluster).ifPresent(now -> render(ClusterPage.of(now, settings, caller), messages));
        }
        if (snapshot.number() % CHART_TICKS == 0) {
            snapshot.now(cluster).ifPresent(now -> messages.add(new Message("lag", lag(now))));
        }
        return List.copyOf(messages);
    }

    private void render(ClusterPage page, List<Message> messages) {
        addIfChanged("standing", Templates.standing(page).render(), messages);
        addIfChanged("topology", Templates.topology(page.roots()).render(), messages);
        addIfChanged("readiness", Templates.readiness(page.forecast()).render(), messages);
    }

    private void addIfChanged(String name, String data, List<Message> messages) {
        if (!data.equals(lastSent.put(name, data))) {
            messages.add(new Message(name, data));
        }
    }

    /// Returns JSON such as `{"at":1700000000,"lag":{"2":0}}`. It contains only numbers and needs no escaping.
    private static String lag(ClusterSnapshot now) {
        String lags = now.nodes().stream()
                .filter(now::isReporting)
                .map(node -> {
                    OptionalLong bytes = now.lagBytes(node);
                    return bytes.isPresent() ? "\"%s\":%d".formatted(node, bytes.getAsLong()) : "";
                })
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.joining(","));
        return "{\"at\":%d,\"lag\":{%s}}".formatted(now.asOf().getEpochSecond(), lags);
    }
}
