package io.pgbaton.monitor.web;

import io.pgbaton.monitor.live.FleetTick;
import io.pgbaton.monitor.live.StreamUpdates;
import java.util.ArrayList;
import java.util.List;

/// Sends every open page the monitor's process ID, and then a heartbeat each second that indicates whether the
/// fleet state is current.
final class PageKeepAlive implements StreamUpdates {

    private static final int INTERVAL_TICKS = 4;

    private final String run;
    private boolean runSent;

    PageKeepAlive(String run) {
        this.run = run;
    }

    @Override
    public List<Message> poll(FleetTick snapshot) {
        List<Message> messages = new ArrayList<>();
        if (!runSent) {
            runSent = true;
            messages.add(new Message("run", run));
        }
        if (snapshot.number() % INTERVAL_TICKS == 0) {
            messages.add(new Message("alive", snapshot.isCurrent() ? "1" : "0"));
        }
        return messages;
    }
}
