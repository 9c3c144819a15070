package io.pgbaton.monitor.live;

import io.pgbaton.contracts.ClusterEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Drives all update streams four times per second. It uses a single thread, so streams need no locks and their
/// messages stay in order.
@ApplicationScoped
public class UpdateTicker {

    private static final Logger LOG = LoggerFactory.getLogger(UpdateTicker.class);
    private static final int BEAT_MILLIS = 250;

    private final LiveFleet fleet;
    private final RecentEvents events;
    private final List<Consumer<FleetSnapshot>> followers = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("pulse").daemon().factory());
    /// Starts above any tick number of an earlier process.
    private long beat = System.currentTimeMillis();

    private long told;

    UpdateTicker(LiveFleet fleet, RecentEvents events) {
        this.fleet = fleet;
        this.events = events;
    }

    void begin(@Observes StartupEvent started) {
        Future<?> _ = thread.scheduleWithFixedDelay(this::beat, BEAT_MILLIS, BEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    void end(@Observes ShutdownEvent stopping) {
        thread.shutdownNow();
    }

    /// Calls the subscriber on every tick until it is unsubscribed.
    public void follow(Consumer<FleetSnapshot> follower) {
        followers.add(follower);
    }

    public void letGo(Consumer<FleetSnapshot> follower) {
        followers.remove(follower);
    }

    public int followers() {
        return followers.size();
    }

    private void beat() {
        beat++;
        FleetSnapshot snapshot = new FleetSnapshot(beat, fleet, happened());
        List<Consumer<FleetSnapshot>> broken = followers.stream()
                .filter(follower -> !shows(follower, snapshot))
                .toList();
        followers.removeAll(broken);
    }

    private static boolean shows(Consumer<FleetSnapshot> follower, FleetSnapshot snapshot) {
        try {
            follower.accept(snapshot);
            return true;
        } catch (RuntimeException e) {
            LOG.error("Failed to update an event stream; closing it", e);
            return false;
        }
    }

    private List<ClusterEvent> happened() {
        List<RecentEvents.Numbered> news = events.after(told).events();
        if (!news.isEmpty()) {
            told = news.getLast().number();
        }
        return news.stream().map(RecentEvents.Numbered::event).toList();
    }
}
