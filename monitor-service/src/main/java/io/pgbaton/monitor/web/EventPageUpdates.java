package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.live.FleetTick;
import io.pgbaton.monitor.live.StreamUpdates;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Notifies a page of new events. The page then fetches them with its own filter.
final class EventPageUpdates implements StreamUpdates {

    private final Predicate<ClusterId> visible;
    private final PageKeepAlive page;

    EventPageUpdates(Predicate<ClusterId> visible, String run) {
        this.visible = visible;
        this.page = new PageKeepAlive(run);
    }

    @Override
    public List<Message> poll(FleetTick snapshot) {
        List<Message> messages = new ArrayList<>(page.poll(snapshot));
        if (snapshot.events().stream().anyMatch(event -> visible.test(event.cluster()))) {
            messages.add(new Message("happened", "1"));
        }
        return messages;
    }
}
