package io.pgbaton.notifier.route;

import io.pgbaton.contracts.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The grouping state of one human-facing receiver. An alert for a single cluster is sent immediately, and
/// simultaneous alerts for many clusters are grouped into one message.
///
/// @param sentIndividually when each cluster's last individual message was sent
/// @param groupWaitUntil until when alerts are being collected
/// @param lastGroupSent when the last grouped message was sent
public record PageRhythm(
        Map<ClusterId, Instant> alone,
        @Nullable Instant gathering,
        @Nullable Instant together) {

    public static final PageRhythm QUIET = new PageRhythm(Map.of(), null, null);

    /// Up to this many clusters are notified individually.
    public static final int FEW = 3;

    private static final Duration GATHER = Duration.ofSeconds(5);
    private static final Duration APART = Duration.ofSeconds(10);
    private static final Duration BETWEEN = Duration.ofMinutes(1);
    /// Slightly longer than the delay before the second attempt.
    private static final Duration AGAIN = Duration.ofSeconds(6);

    private static final Duration SAME_STORY = Duration.ofMinutes(10);

    public PageRhythm {
        alone = Map.copyOf(alone);
    }

    public sealed interface Way {}

    public record Alone() implements Way {}

    public record Wait(Instant until) implements Way {}

    /// Send together with all other due deliveries.
    public record Together() implements Way {}

    public Way way(ClusterId cluster, Instant now) {
        if (gathering != null) {
            return now.isBefore(gathering) ? new Wait(gathering) : new Together();
        }
        if (together != null) {
            Instant next = together.plus(BETWEEN);
            return now.isBefore(next) ? new Wait(next) : new Together();
        }
        boolean others = alone.values().stream().anyMatch(told -> told.isAfter(now.minus(APART)));
        return alone.containsKey(cluster) || !others ? new Alone() : new Wait(now.plus(GATHER));
    }

    /// Returns the state after taking the action for one cluster.
    public PageRhythm going(Way action, ClusterId cluster, Instant now) {
        return switch (action) {
            case Alone _ -> toldAlone(cluster, now);
            case Wait(Instant until) when together == null -> new PageRhythm(alone, until, null);
            case Wait _, Together _ -> this;
        };
    }

    /// Decides how to send a collected group. It is sent as individual messages if it covers few clusters, counting
    /// those notified recently. Otherwise at most one grouped message is sent per minute, however slowly alerts
    /// arrive.
    public Way way(Set<ClusterId> clusters, Instant now) {
        if (way(clusters.iterator().next(), now) instanceof Wait wait) {
            return wait;
        }
        Set<ClusterId> all = new HashSet<>(clusters);
        alone.forEach((cluster, told) -> {
            if (told.isAfter(now.minus(BETWEEN))) {
                all.add(cluster);
            }
        });
        return all.size() <= (together == null ? FEW : 1) ? new Alone() : new Together();
    }

    /// Returns the state after taking the action for a group.
    public PageRhythm going(Way action, Set<ClusterId> clusters, Instant now) {
        return switch (action) {
            case Together _ -> toldTogether(now);
            case Alone _, Wait _ -> {
                PageRhythm window = this;
                for (ClusterId cluster : clusters) {
                    window = window.going(action, cluster, now);
                }
                yield window;
            }
        };
    }

    /// Records an individual message, which ends grouping.
    public PageRhythm toldAlone(ClusterId cluster, Instant now) {
        Map<ClusterId, Instant> told = new HashMap<>(alone);
        told.values().removeIf(before -> before.isBefore(now.minus(SAME_STORY)));
        told.put(cluster, now);
        return new PageRhythm(told, null, null);
    }

    public PageRhythm toldTogether(Instant now) {
        return new PageRhythm(Map.of(), null, now);
    }

    /// Returns the state after a grouped message failed. It is rebuilt when all of its deliveries are due again.
    public PageRhythm failed(Instant now) {
        return toldTogether(now.minus(BETWEEN).plus(AGAIN));
    }
}
