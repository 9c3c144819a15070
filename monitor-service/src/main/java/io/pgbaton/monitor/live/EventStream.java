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
public final class EventStream implements Consumer<FleetTick> {

    private static final long RECONNECT_MILLIS = 2_000;
    /// Fifteen seconds. Proxies may close a connection that is idle for longer.
    private static final long KEEP_ALIVE_TICKS = 60;
    /// One minute.
    private static final long SLOW_CLIENT_TICKS = 240;

    private static final Duration MAX_AUTHENTICATED_DURATION = Duration.ofHours(1);

    private final StreamUpdates updates;
    private final Sse sse;
    private final MultiEmitter<? super OutboundSseEvent> client;
    private final AtomicInteger pending;
    private long lastSent;

    private EventStream(
            StreamUpdates updates, Sse sse, MultiEmitter<? super OutboundSseEvent> client, AtomicInteger pending) {
        this.updates = updates;
        this.sse = sse;
        this.client = client;
        this.pending = pending;
    }

    /// Opens a stream. For an authenticated caller it closes after an hour or when the token expires, which forces
    /// the client to authenticate again.
    public static Multi<OutboundSseEvent> of(UpdateTicker ticker, StreamUpdates updates, Sse sse, Caller caller) {
        Multi<OutboundSseEvent> stream = of(ticker, updates, sse);
        Duration remaining = Duration.between(Instant.now(), caller.until());
        if (!caller.isKnown()) {
            return stream;
        }
        // A token is accepted briefly after it expires, to allow for clock skew.
        return remaining.isPositive()
                ? stream.select()
                        .first(
                                remaining.compareTo(MAX_AUTHENTICATED_DURATION) < 0
                                        ? remaining
                                        : MAX_AUTHENTICATED_DURATION)
                : Multi.createFrom().empty();
    }

    private static Multi<OutboundSseEvent> of(UpdateTicker ticker, StreamUpdates updates, Sse sse) {
        AtomicInteger pending = new AtomicInteger();
        return Multi.createFrom()
                .<OutboundSseEvent>emitter(
                        client -> {
                            EventStream stream = new EventStream(updates, sse, client, pending);
                            client.onTermination(() -> ticker.unsubscribe(stream));
                            ticker.subscribe(stream);
                        },
                        BackPressureStrategy.IGNORE)
                .onOverflow()
                .bufferUnconditionally()
                .onItem()
                .invoke(pending::decrementAndGet);
    }

    @Override
    public void accept(FleetTick snapshot) {
        if (lastSent == 0) {
            lastSent = snapshot.number();
        }
        if (pending.get() > 0) {
            if (snapshot.number() - lastSent >= SLOW_CLIENT_TICKS) {
                client.complete();
            }
            return;
        }
        List<StreamUpdates.Message> messages = updates.poll(snapshot);
        messages.forEach(message -> send(event(message)));
        if (!messages.isEmpty()) {
            lastSent = snapshot.number();
        } else if (snapshot.number() - lastSent >= KEEP_ALIVE_TICKS) {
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
        pending.incrementAndGet();
        client.emit(event);
    }
}
