package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.readiness.FailoverPace;
import io.pgbaton.monitor.fleet.ClusterNow;
import io.pgbaton.monitor.live.FleetSnapshot;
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

    private static final int LOOK_BEATS = 2;
    private static final int CHART_BEATS = 4;

    private final ClusterId cluster;
    private final FailoverPace pace;
    private final Caller caller;
    private final EventPageUpdates events;
    private final Map<String, String> said = new HashMap<>();

    ClusterPageUpdates(ClusterId cluster, FailoverPace pace, Caller caller, String run) {
        this.cluster = cluster;
        this.pace = pace;
        this.caller = caller;
        this.events = new EventPageUpdates(cluster::equals, run);
    }

    @Override
    public List<Message> look(FleetSnapshot snapshot) {
        List<Message> news = new ArrayList<>(events.look(snapshot));
        if (!caller.sees(cluster)) {
            return List.of(); // a label change revoked the caller's access
        }
        boolean happened = news.stream().anyMatch(message -> message.name().equals("happened"));
        if (said.isEmpty() || happened || snapshot.number() % LOOK_BEATS == 0) {
            snapshot.now(cluster).ifPresent(now -> show(ClusterPage.of(now, pace, caller), news));
        }
        if (snapshot.number() % CHART_BEATS == 0) {
            snapshot.now(cluster).ifPresent(now -> news.add(new Message("lag", lag(now))));
        }
        return news;
    }

    private void show(ClusterPage page, List<Message> news) {
        addNew("standing", Templates.standing(page).render(), news);
        addNew("topology", Templates.topology(page.roots()).render(), news);
        addNew("readiness", Templates.readiness(page.forecast()).render(), news);
    }

    private void addNew(String name, String data, List<Message> news) {
        if (!data.equals(said.put(name, data))) {
            news.add(new Message(name, data));
        }
    }

    /// Returns JSON such as `{"at":1700000000,"lag":{"2":0}}`. It contains only numbers and needs no escaping.
    private static String lag(ClusterNow now) {
        String lags = now.nodes().stream()
                .filter(now::isFresh)
                .map(node -> {
                    OptionalLong bytes = now.lagBytes(node);
                    return bytes.isPresent() ? "\"%s\":%d".formatted(node, bytes.getAsLong()) : "";
                })
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.joining(","));
        return "{\"at\":%d,\"lag\":{%s}}".formatted(now.asOf().getEpochSecond(), lags);
    }
}
