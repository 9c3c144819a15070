package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.delivery.TokenBucket;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Limits in-flight deliveries per receiver with a circuit breaker and an optional rate limit. Guarded by the lock
/// of its [DeliveryQueue].
final class CircuitBreakers {

    private final CircuitBreaker.Rules rules;
    private final int width;
    private final Map<Target, TargetState> breakers = new HashMap<>();
    private final Map<Target, TokenBucket> buckets = new HashMap<>();

    CircuitBreakers(CircuitBreaker.Rules rules, int width) {
        this.rules = rules;
        this.width = width;
    }

    private record TargetState(CircuitBreaker breaker, int underWay) {
        static final TargetState FRESH = new TargetState(CircuitBreaker.fresh(), 0);
    }

    /// Sets the per-second rate limits. Receivers that are not listed are unlimited.
    void pace(Map<Target, Integer> perSecond, Instant now) {
        buckets.keySet().retainAll(perSecond.keySet());
        perSecond.forEach((target, rate) -> {
            TokenBucket known = buckets.get(target);
            if (known == null || known.perSecond() != rate) {
                buckets.put(target, TokenBucket.full(rate, now));
            }
        });
    }

    boolean lets(Target target, Instant now) {
        TokenBucket bucket = buckets.get(target);
        if (bucket != null && !bucket.has(now)) {
            return false;
        }
        TargetState state = of(target);
        // A batch is sent as one message, regardless of its size.
        int normally = target.gathers() ? Integer.MAX_VALUE : width;
        return state.underWay < state.breaker.allows(normally, now);
    }

    void entered(Target target, Instant now) {
        buckets.computeIfPresent(target, (_, bucket) -> bucket.taken(now));
        TargetState state = of(target);
        breakers.put(target, new TargetState(state.breaker, state.underWay + 1));
    }

    void left(Target target) {
        TargetState state = of(target);
        breakers.put(target, new TargetState(state.breaker, state.underWay - 1));
    }

    void judge(Target target, AttemptOutcome outcome, Instant now) {
        TargetState state = of(target);
        breakers.put(target, new TargetState(judged(state.breaker, outcome, now), state.underWay));
    }

    /// A refusal counts as a success, because it shows that the receiver is reachable.
    private CircuitBreaker judged(CircuitBreaker breaker, AttemptOutcome outcome, Instant now) {
        return switch (outcome) {
            case AttemptOutcome.Delivered _, AttemptOutcome.Refused _, AttemptOutcome.Gone _ -> breaker.succeeded();
            case AttemptOutcome.Failed failed when failed.pause().isPositive() -> breaker.asked(failed.pause(), now);
            case AttemptOutcome.Failed _ -> breaker.failed(rules, now);
            case AttemptOutcome.Postponed _, AttemptOutcome.Withheld _ -> breaker;
        };
    }

    boolean isOpen(Target target, Instant now) {
        return of(target).breaker.isOpen(now);
    }

    boolean isClosed(Target target, Instant now) {
        return of(target).breaker.level(now) == 0;
    }

    Set<Target> open(Instant now) {
        return breakers.entrySet().stream()
                .filter(each -> each.getValue().breaker.isOpen(now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    int level(Target target, Instant now) {
        return of(target).breaker.level(now);
    }

    private TargetState of(Target target) {
        return breakers.getOrDefault(target, TargetState.FRESH);
    }
}
