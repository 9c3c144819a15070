package io.pgbaton.notifier.post;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Caches one HTTP client per connection configuration. Each certificate renewal creates a new key, so idle clients
/// are closed whenever a client is added.
final class ClientsByWay<W, C> {

    /// Longer than the connections' keep-alive, so closing the client loses nothing.
    private static final Duration UNUSED = Duration.ofMinutes(1);

    private static final int CLOSED = -1;

    private final Map<W, Shared> clients = new ConcurrentHashMap<>();
    private final Function<W, C> open;
    private final Consumer<C> close;
    private final LongSupplier nanoTime;

    ClientsByWay(Function<W, C> open, Consumer<C> close, LongSupplier nanoTime) {
        this.open = open;
        this.close = close;
        this.nanoTime = nanoTime;
    }

    /// A reference-counted client. Close this handle to release it.
    final class Shared implements AutoCloseable {

        private final C client;
        private final AtomicInteger users = new AtomicInteger();
        private volatile long lastUse = nanoTime.getAsLong();

        private Shared(C client) {
            this.client = client;
        }

        C client() {
            return client;
        }

        private boolean enter() {
            return users.getAndUpdate(now -> now == CLOSED ? CLOSED : now + 1) != CLOSED;
        }

        private boolean retire() {
            return nanoTime.getAsLong() - lastUse > UNUSED.toNanos() && users.compareAndSet(0, CLOSED);
        }

        @Override
        public void close() {
            lastUse = nanoTime.getAsLong();
            users.decrementAndGet();
        }
    }

    Shared enter(W way) {
        while (true) {
            Shared known = clients.get(way);
            if (known == null) {
                clients.forEach(this::closeUnused);
                known = clients.computeIfAbsent(way, _ -> new Shared(open.apply(way)));
            }
            if (known.enter()) {
                return known;
            }
            clients.remove(way, known);
        }
    }

    private void closeUnused(W way, Shared known) {
        if (known.retire()) {
            clients.remove(way, known);
            close.accept(known.client);
        }
    }
}
