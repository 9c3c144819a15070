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
    private static final int TICK_MILLIS = 250;

    private final LiveFleet fleet;
    private final RecentEvents events;
    private final List<Consumer<FleetTick>> subscribers = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("pulse").daemon().factory());
    /// Starts above any tick number of an earlier process.
    private long tick = System.currentTimeMillis();

    private long lastEventNumber;

    UpdateTicker(LiveFleet fleet, RecentEvents events) {
        this.fleet = fleet;
        this.events = events;
    }

    void start(@Observes StartupEvent started) {
        Future<?> _ = scheduler.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent stopping) {
        scheduler.shutdownNow();
    }

    /// Calls the subscriber on every tick until it is unsubscribed.
    public void subscribe(Consumer<FleetTick> subscriber) {
        subscribers.add(subscriber);
    }

    public void unsubscribe(Consumer<FleetTick> subscriber) {
        subscribers.remove(subscriber);
    }

    public int subscribers() {
        return subscribers.size();
    }

    private void tick() {
        tick++;
        FleetTick snapshot = new FleetTick(tick, fleet, newEvents());
        List<Consumer<FleetTick>> broken = subscribers.stream()
                .filter(subscriber -> !deliver(subscriber, snapshot))
                .toList();
        subscribers.removeAll(broken);
    }

    private static boolean deliver(Consumer<FleetTick> subscriber, FleetTick snapshot) {
        try {
            subscriber.accept(snapshot);
            return true;
        } catch (RuntimeException e) {
            LOG.error("Failed to update an event stream; closing it", e);
            return false;
        }
    }

    private List<ClusterEvent> newEvents() {
        List<RecentEvents.Numbered> batch = events.after(lastEventNumber).events();
        if (!batch.isEmpty()) {
            lastEventNumber = batch.getLast().number();
        }
        return batch.stream().map(RecentEvents.Numbered::event).toList();
    }
}
