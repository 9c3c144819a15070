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
public record GroupingWindow(
        Map<ClusterId, Instant> sentIndividually,
        @Nullable Instant groupWaitUntil,
        @Nullable Instant lastGroupSent) {

    public static final GroupingWindow IDLE = new GroupingWindow(Map.of(), null, null);

    /// Up to this many clusters are notified individually.
    public static final int MAX_UNGROUPED = 3;

    private static final Duration GROUP_WAIT = Duration.ofSeconds(5);
    private static final Duration BURST_WINDOW = Duration.ofSeconds(10);
    private static final Duration GROUP_INTERVAL = Duration.ofMinutes(1);
    /// Slightly longer than the delay before the second attempt.
    private static final Duration RETRY_DELAY = Duration.ofSeconds(6);

    private static final Duration CLUSTER_MEMORY = Duration.ofMinutes(10);

    public GroupingWindow {
        sentIndividually = Map.copyOf(sentIndividually);
    }

    public sealed interface Action {}

    public record SendAlone() implements Action {}

    public record Wait(Instant until) implements Action {}

    /// Send together with all other due deliveries.
    public record SendGrouped() implements Action {}

    public Action decide(ClusterId cluster, Instant now) {
        if (groupWaitUntil != null) {
            return now.isBefore(groupWaitUntil) ? new Wait(groupWaitUntil) : new SendGrouped();
        }
        if (lastGroupSent != null) {
            Instant next = lastGroupSent.plus(GROUP_INTERVAL);
            return now.isBefore(next) ? new Wait(next) : new SendGrouped();
        }
        boolean others = sentIndividually.values().stream().anyMatch(sentAt -> sentAt.isAfter(now.minus(BURST_WINDOW)));
        return sentIndividually.containsKey(cluster) || !others ? new SendAlone() : new Wait(now.plus(GROUP_WAIT));
    }

    /// Returns the state after taking the action for one cluster.
    public GroupingWindow after(Action action, ClusterId cluster, Instant now) {
        return switch (action) {
            case SendAlone _ -> afterIndividual(cluster, now);
            case Wait(Instant until) when lastGroupSent == null -> new GroupingWindow(sentIndividually, until, null);
            case Wait _, SendGrouped _ -> this;
        };
    }

    /// Decides how to send a collected group. It is sent as individual messages if it covers few clusters, counting
    /// those notified recently. Otherwise at most one grouped message is sent per minute, however slowly alerts
    /// arrive.
    public Action decide(Set<ClusterId> clusters, Instant now) {
        if (decide(clusters.iterator().next(), now) instanceof Wait wait) {
            return wait;
        }
        Set<ClusterId> all = new HashSet<>(clusters);
        sentIndividually.forEach((cluster, sentAt) -> {
            if (sentAt.isAfter(now.minus(GROUP_INTERVAL))) {
                all.add(cluster);
            }
        });
        return all.size() <= (lastGroupSent == null ? MAX_UNGROUPED : 1) ? new SendAlone() : new SendGrouped();
    }

    /// Returns the state after taking the action for a group.
    public GroupingWindow after(Action action, Set<ClusterId> clusters, Instant now) {
        return switch (action) {
            case SendGrouped _ -> afterGroup(now);
            case SendAlone _, Wait _ -> {
                GroupingWindow window = this;
                for (ClusterId cluster : clusters) {
                    window = window.after(action, cluster, now);
                }
                yield window;
            }
        };
    }

    /// Records an individual message, which ends grouping.
    public GroupingWindow afterIndividual(ClusterId cluster, Instant now) {
        Map<ClusterId, Instant> sentAt = new HashMap<>(sentIndividually);
        sentAt.values().removeIf(before -> before.isBefore(now.minus(CLUSTER_MEMORY)));
        sentAt.put(cluster, now);
        return new GroupingWindow(sentAt, null, null);
    }

    public GroupingWindow afterGroup(Instant now) {
        return new GroupingWindow(Map.of(), null, now);
    }

    /// Returns the state after a grouped message failed. It is rebuilt when all of its deliveries are due again.
    public GroupingWindow failed(Instant now) {
        return afterGroup(now.minus(GROUP_INTERVAL).plus(RETRY_DELAY));
    }
}
