package io.pgbaton.agent.http;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Limits the number and lifetime of a listener's connections. At the limit, it closes the connection that has been
/// idle longest, preferring those that never completed a request. Clients that open requests without finishing them
/// therefore displace only each other.
final class ConnectionLimiter {

    /// Covers the handshake and the first request.
    private static final Duration FIRST_REQUEST_TIMEOUT = Duration.ofSeconds(10);
    /// Covers sending a response, or one chunk of a large one.
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    /// The time allowed between requests.
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

    private final int limit;
    /// The deadline of each connection in `System.nanoTime()`, longest idle first.
    private final Map<Channel, Long> awaitingFirstRequest = new LinkedHashMap<>();

    private final Map<Channel, Long> established = new LinkedHashMap<>();
    private int open;

    ConnectionLimiter(int limit) {
        this.limit = limit;
    }

    /// Registers a new connection, or returns false to reject it. Evicted connections stay open briefly.
    synchronized boolean admit(Channel channel) {
        boolean hasCapacity = awaitingFirstRequest.size() + established.size() < limit
                || evictOldest(awaitingFirstRequest)
                || evictOldest(established);
        if (!hasCapacity || open >= 2 * limit) {
            return false;
        }
        open++;
        awaitingFirstRequest.put(channel, deadline(FIRST_REQUEST_TIMEOUT));
        channel.closeFuture().addListener(_ -> closed(channel));
        return true;
    }

    private static boolean evictOldest(Map<Channel, Long> candidates) {
        for (Iterator<Channel> each = candidates.keySet().iterator(); each.hasNext(); ) {
            Channel channel = each.next();
            // A channel cannot be closed before it is registered.
            if (channel.isRegistered()) {
                each.remove();
                var _ = channel.close();
                return true;
            }
        }
        return false;
    }

    private synchronized void closed(Channel channel) {
        open--;
        awaitingFirstRequest.remove(channel);
        established.remove(channel);
    }

    /// Called when a request arrives and for each chunk of its response.
    void onRequest(Channel channel) {
        extend(channel, RESPONSE_TIMEOUT);
    }

    void onResponse(Channel channel) {
        extend(channel, IDLE_TIMEOUT);
    }

    private synchronized void extend(Channel channel, Duration time) {
        if (Stream.of(awaitingFirstRequest.remove(channel), established.remove(channel))
                .anyMatch(known -> known != null)) {
            established.put(channel, deadline(time));
        }
    }

    private static long deadline(Duration time) {
        return System.nanoTime() + time.toNanos();
    }

    /// Closes connections whose deadline is before `now` (`System.nanoTime()`). They are collected first, because
    /// closing one modifies the maps.
    synchronized void closeOverdue(long now) {
        List<Channel> overdue = Stream.of(awaitingFirstRequest, established)
                .flatMap(some -> some.entrySet().stream())
                .filter(entry -> now - entry.getValue() >= 0)
                .map(Map.Entry::getKey)
                .toList();
        for (Channel channel : overdue) {
            var _ = channel.close();
        }
    }
}
