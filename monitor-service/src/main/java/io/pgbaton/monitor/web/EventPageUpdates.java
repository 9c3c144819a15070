package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.live.FleetSnapshot;
import io.pgbaton.monitor.live.StreamUpdates;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Notifies a page of new events. The page then fetches them with its own filter.
final class EventPageUpdates implements StreamUpdates {

    private final Predicate<ClusterId> visible;
    private final RunningPage page;

    EventPageUpdates(Predicate<ClusterId> visible, String run) {
        this.visible = visible;
        this.page = new RunningPage(run);
    }

    @Override
    public List<Message> look(FleetSnapshot snapshot) {
        List<Message> news = new ArrayList<>(page.look(snapshot));
        if (snapshot.events().stream().anyMatch(event -> visible.test(event.cluster()))) {
            news.add(new Message("happened", "1"));
        }
        return news;
    }
}
