package io.pgbaton.notifier.httpclient;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Caches one HTTP client per connection configuration. Each certificate renewal creates a new key, so idle clients
/// are closed whenever a client is added.
final class HttpClientCache<W, C> {

    /// Longer than the connections' keep-alive, so closing the client loses nothing.
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private static final int CLOSED = -1;

    private final Map<W, Borrowed> clients = new ConcurrentHashMap<>();
    private final Function<W, C> open;
    private final Consumer<C> close;
    private final LongSupplier nanoTime;

    HttpClientCache(Function<W, C> open, Consumer<C> close, LongSupplier nanoTime) {
        this.open = open;
        this.close = close;
        this.nanoTime = nanoTime;
    }

    /// A reference-counted client. Close this handle to release it.
    final class Borrowed implements AutoCloseable {

        private final C client;
        private final AtomicInteger users = new AtomicInteger();
        private volatile long lastUse = nanoTime.getAsLong();

        private Borrowed(C client) {
            this.client = client;
        }

        C client() {
            return client;
        }

        private boolean acquire() {
            return users.getAndUpdate(count -> count == CLOSED ? CLOSED : count + 1) != CLOSED;
        }

        private boolean retire() {
            return nanoTime.getAsLong() - lastUse > IDLE_TIMEOUT.toNanos() && users.compareAndSet(0, CLOSED);
        }

        @Override
        public void close() {
            lastUse = nanoTime.getAsLong();
            users.decrementAndGet();
        }
    }

    Borrowed acquire(W key) {
        while (true) {
            Borrowed entry = clients.get(key);
            if (entry == null) {
                clients.forEach(this::closeUnused);
                entry = clients.computeIfAbsent(key, _ -> new Borrowed(open.apply(key)));
            }
            if (entry.acquire()) {
                return entry;
            }
            clients.remove(key, entry);
        }
    }

    private void closeUnused(W key, Borrowed entry) {
        if (entry.retire()) {
            clients.remove(key, entry);
            close.accept(entry.client);
        }
    }
}
