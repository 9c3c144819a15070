package io.pgbaton.agent.web;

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
final class OpenConnections {

    /// Covers the handshake and the first request.
    private static final Duration TO_ASK = Duration.ofSeconds(10);
    /// Covers sending a response, or one chunk of a large one.
    private static final Duration TO_ANSWER = Duration.ofSeconds(10);
    /// The time allowed between requests.
    private static final Duration TO_ASK_AGAIN = Duration.ofSeconds(15);

    private final int most;
    /// The deadline of each connection in `System.nanoTime()`, longest idle first.
    private final Map<Channel, Long> strangers = new LinkedHashMap<>();

    private final Map<Channel, Long> heard = new LinkedHashMap<>();
    private int open;

    OpenConnections(int most) {
        this.most = most;
    }

    /// Registers a new connection, or returns false to reject it. Evicted connections stay open briefly.
    synchronized boolean admits(Channel newcomer) {
        boolean room = strangers.size() + heard.size() < most || makeRoom(strangers) || makeRoom(heard);
        if (!room || open >= 2 * most) {
            return false;
        }
        open++;
        strangers.put(newcomer, until(TO_ASK));
        newcomer.closeFuture().addListener(_ -> closed(newcomer));
        return true;
    }

    private static boolean makeRoom(Map<Channel, Long> among) {
        for (Iterator<Channel> each = among.keySet().iterator(); each.hasNext(); ) {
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
        strangers.remove(channel);
        heard.remove(channel);
    }

    /// Called when a request arrives and for each chunk of its response.
    void asked(Channel channel) {
        stays(channel, TO_ANSWER);
    }

    void answered(Channel channel) {
        stays(channel, TO_ASK_AGAIN);
    }

    private synchronized void stays(Channel channel, Duration time) {
        if (Stream.of(strangers.remove(channel), heard.remove(channel)).anyMatch(known -> known != null)) {
            heard.put(channel, until(time));
        }
    }

    private static long until(Duration time) {
        return System.nanoTime() + time.toNanos();
    }

    /// Closes connections whose deadline is before `now` (`System.nanoTime()`). They are collected first, because
    /// closing one modifies the maps.
    synchronized void closeOverdue(long now) {
        List<Channel> overdue = Stream.of(strangers, heard)
                .flatMap(some -> some.entrySet().stream())
                .filter(entry -> now - entry.getValue() >= 0)
                .map(Map.Entry::getKey)
                .toList();
        for (Channel channel : overdue) {
            var _ = channel.close();
        }
    }
}
