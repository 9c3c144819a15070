package io.pgbaton.monitor.live;

import io.pgbaton.service.access.Caller;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.BackPressureStrategy;
import io.smallrye.mutiny.subscription.MultiEmitter;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Sends updates as server-sent events, with keep-alive comments while idle. At most one tick's messages are
/// buffered, so a slow client receives less frequent updates. A client that stops reading is disconnected and may
/// reconnect.
public final class EventStream implements Consumer<FleetSnapshot> {

    private static final long RECONNECT_MILLIS = 2_000;
    /// Fifteen seconds. Proxies may close a connection that is idle for longer.
    private static final long SILENT_BEATS = 60;
    /// One minute.
    private static final long UNREAD_BEATS = 240;

    private static final Duration LONGEST = Duration.ofHours(1);

    private final StreamUpdates updates;
    private final Sse sse;
    private final MultiEmitter<? super OutboundSseEvent> client;
    private final AtomicInteger waiting;
    private long lastSent;

    private EventStream(
            StreamUpdates updates, Sse sse, MultiEmitter<? super OutboundSseEvent> client, AtomicInteger waiting) {
        this.updates = updates;
        this.sse = sse;
        this.client = client;
        this.waiting = waiting;
    }

    /// Opens a stream. For an authenticated caller it closes after an hour or when the token expires, which forces
    /// the client to authenticate again.
    public static Multi<OutboundSseEvent> of(UpdateTicker ticker, StreamUpdates updates, Sse sse, Caller caller) {
        Multi<OutboundSseEvent> endless = of(ticker, updates, sse);
        Duration left = Duration.between(Instant.now(), caller.until());
        if (!caller.isKnown()) {
            return endless;
        }
        // A token is accepted briefly after it expires, to allow for clock skew.
        return left.isPositive()
                ? endless.select().first(left.compareTo(LONGEST) < 0 ? left : LONGEST)
                : Multi.createFrom().empty();
    }

    private static Multi<OutboundSseEvent> of(UpdateTicker ticker, StreamUpdates updates, Sse sse) {
        AtomicInteger waiting = new AtomicInteger();
        return Multi.createFrom()
                .<OutboundSseEvent>emitter(
                        client -> {
                            EventStream stream = new EventStream(updates, sse, client, waiting);
                            client.onTermination(() -> ticker.letGo(stream));
                            ticker.follow(stream);
                        },
                        BackPressureStrategy.IGNORE)
                .onOverflow()
                .bufferUnconditionally()
                .onItem()
                .invoke(waiting::decrementAndGet);
    }

    @Override
    public void accept(FleetSnapshot snapshot) {
        if (lastSent == 0) {
            lastSent = snapshot.number();
        }
        if (waiting.get() > 0) {
            if (snapshot.number() - lastSent >= UNREAD_BEATS) {
                client.complete();
            }
            return;
        }
        List<StreamUpdates.Message> news = updates.look(snapshot);
        news.forEach(message -> send(event(message)));
        if (!news.isEmpty()) {
            lastSent = snapshot.number();
        } else if (snapshot.number() - lastSent >= SILENT_BEATS) {
            send(sse.newEventBuilder().comment("keep-alive").build());
            lastSent = snapshot.number();
        }
    }

    private OutboundSseEvent event(StreamUpdates.Message message) {
        OutboundSseEvent.Builder event = sse.newEventBuilder()
                .name(message.name())
                .reconnectDelay(RECONNECT_MILLIS)
                .data(message.data());
        return (message.id().isEmpty() ? event : event.id(message.id())).build();
    }

    private void send(OutboundSseEvent event) {
        waiting.incrementAndGet();
        client.emit(event);
    }
}
