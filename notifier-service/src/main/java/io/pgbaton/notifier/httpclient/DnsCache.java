package io.pgbaton.notifier.httpclient;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Caches DNS results briefly. The JVM also caches them, but does not reveal whether a lookup would block.
public final class DnsCache {

    private static final Duration TTL = Duration.ofSeconds(5);

    private final Map<String, CacheEntry> hosts = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    public DnsCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    private record CacheEntry(List<InetAddress> addresses, long nanoTime) {}

    /// Resolves the host with the blocking system resolver.
    public List<InetAddress> lookUp(String host) throws UnknownHostException {
        List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
        hosts.values().removeIf(entry -> !isFresh(entry));
        hosts.put(host, new CacheEntry(addresses, nanoTime.getAsLong()));
        return addresses;
    }

    public Optional<List<InetAddress>> cached(String host) {
        return Optional.ofNullable(hosts.get(host)).filter(this::isFresh).map(CacheEntry::addresses);
    }

    private boolean isFresh(CacheEntry entry) {
        return nanoTime.getAsLong() - entry.nanoTime < TTL.toNanos();
    }
}
