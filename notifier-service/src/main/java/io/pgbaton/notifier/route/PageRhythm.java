package io.pgbaton.notifier.route;

import io.pgbaton.contracts.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// How one receiver that people read is spoken to: about one cluster at once, about many at the same time in one
/// message.
/// `alone` is when each cluster was told of last, `gathering` until when what comes is gathered, `together` when many
/// were told of last.
public record PageRhythm(
        Map<ClusterId, Instant> alone,
        @Nullable Instant gathering,
        @Nullable Instant together) {

    public static final PageRhythm QUIET = new PageRhythm(Map.of(), null, null);

    /// As many clusters are still told of one by one.
    public static final int FEW = 3;

    private static final Duration GATHER = Duration.ofSeconds(5);
    private static final Duration APART = Duration.ofSeconds(10);
    private static final Duration BETWEEN = Duration.ofMinutes(1);
    /// A little more than the second attempt waits.
    private static final Duration AGAIN = Duration.ofSeconds(6);

    private static final Duration SAME_STORY = Duration.ofMinutes(10);

    public PageRhythm {
        alone = Map.copyOf(alone);
    }

    public sealed interface Way {}

    public record Alone() implements Way {}

    public record Wait(Instant until) implements Way {}

    /// With all others that are due.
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

    /// What holds from the moment that this way is gone.
    public PageRhythm going(Way way, ClusterId cluster, Instant now) {
        return switch (way) {
            case Alone _ -> toldAlone(cluster, now);
            case Wait(Instant until) when together == null -> new PageRhythm(alone, until, null);
            case Wait _, Together _ -> this;
        };
    }

    /// How those go that have come together: one by one when they are few, also with those that were told of just
    /// before. Who comes together while others are being told of waits for the next message: however slowly they
    /// come, there is one a minute at most.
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

    /// What holds from the moment that they go this way.
    public PageRhythm going(Way way, Set<ClusterId> clusters, Instant now) {
        return switch (way) {
            case Together _ -> toldTogether(now);
            case Alone _, Wait _ -> {
                PageRhythm rhythm = this;
                for (ClusterId cluster : clusters) {
                    rhythm = rhythm.going(way, cluster, now);
                }
                yield rhythm;
            }
        };
    }

    /// Few enough: nothing is the matter any more, if it was.
    public PageRhythm toldAlone(ClusterId cluster, Instant now) {
        Map<ClusterId, Instant> told = new HashMap<>(alone);
        told.values().removeIf(before -> before.isBefore(now.minus(SAME_STORY)));
        told.put(cluster, now);
        return new PageRhythm(told, null, null);
    }

    public PageRhythm toldTogether(Instant now) {
        return new PageRhythm(Map.of(), null, now);
    }

    /// The message about many did not arrive: it is made again when all of them are due again.
    public PageRhythm failed(Instant now) {
        return toldTogether(now.minus(BETWEEN).plus(AGAIN));
    }
}
