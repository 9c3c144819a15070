package io.pgbaton.credentials;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Control hosts that Kafka's metadata names, but [ControlHosts] does not yet. They let a component update its list
/// even if every listed host is lost.
public final class DiscoveredHosts {

    private final Path directory;
    private final Set<String> brokers = ConcurrentHashMap.newKeySet();
    private final Semaphore discoveries = new Semaphore(0);

    DiscoveredHosts(Path directory) {
        this.directory = directory;
    }

    /// Called on Kafka's network thread, so it reads no file.
    public void connectingTo(String host, int port) {
        if (port == ControlHosts.KAFKA_PORT && brokers.add(host) && brokers.size() > 1) {
            discoveries.release();
        }
    }

    public List<String> unlisted() {
        List<String> listed = ControlHosts.in(directory)
                .readIfValid()
                .map(ControlHosts::names)
                .orElse(List.of());
        return brokers.stream().filter(host -> !listed.contains(host)).sorted().toList();
    }

    /// Returns whether a host was discovered within `timeout`.
    public boolean await(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (discoveries.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            if (!unlisted().isEmpty()) {
                return true;
            }
        }
        return false;
    }
}
