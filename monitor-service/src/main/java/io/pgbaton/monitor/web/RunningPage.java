package io.pgbaton.monitor.web;

import io.pgbaton.monitor.live.FleetSnapshot;
import io.pgbaton.monitor.live.StreamUpdates;
import java.util.ArrayList;
import java.util.List;

/// Sends every open page the monitor's process ID, and then a heartbeat each second that indicates whether the
/// fleet state is current.
final class RunningPage implements StreamUpdates {

    private static final int BEATS = 4;

    private final String run;
    private boolean greeted;

    RunningPage(String run) {
        this.run = run;
    }

    @Override
    public List<Message> look(FleetSnapshot snapshot) {
        List<Message> news = new ArrayList<>();
        if (!greeted) {
            greeted = true;
            news.add(new Message("run", run));
        }
        if (snapshot.number() % BEATS == 0) {
            news.add(new Message("alive", snapshot.isCurrent() ? "1" : "0"));
        }
        return news;
    }
}
