package io.pgbaton.notifier.post.host;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Caches DNS results briefly. The JVM also caches them, but does not reveal whether a lookup would block.
public final class RecentAddresses {

    private static final Duration FRESH = Duration.ofSeconds(5);

    private final Map<String, Found> hosts = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    public RecentAddresses(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    private record Found(List<InetAddress> addresses, long nanoTime) {}

    /// Resolves the host with the blocking system resolver.
    public List<InetAddress> lookUp(String host) throws UnknownHostException {
        List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
        hosts.values().removeIf(found -> !isFresh(found));
        hosts.put(host, new Found(addresses, nanoTime.getAsLong()));
        return addresses;
    }

    public Optional<List<InetAddress>> known(String host) {
        return Optional.ofNullable(hosts.get(host)).filter(this::isFresh).map(Found::addresses);
    }

    private boolean isFresh(Found found) {
        return nanoTime.getAsLong() - found.nanoTime < FRESH.toNanos();
    }
}
