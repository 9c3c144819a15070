package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.delivery.TokenBucket;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Limits in-flight deliveries per receiver with a circuit breaker and an optional rate limit. Guarded by the lock
/// of its [DeliveryQueue].
final class CircuitBreakers {

    private final CircuitBreaker.Rules rules;
    private final int maxInFlight;
    private final Map<ReceiverId, ReceiverState> breakers = new HashMap<>();
    private final Map<ReceiverId, TokenBucket> buckets = new HashMap<>();

    private final Set<ReceiverId> lastFailed = new HashSet<>();

    CircuitBreakers(CircuitBreaker.Rules rules, int maxInFlight) {
        this.rules = rules;
        this.maxInFlight = maxInFlight;
    }

    private record ReceiverState(CircuitBreaker breaker, int inFlight) {
        static final ReceiverState INITIAL = new ReceiverState(CircuitBreaker.closed(), 0);
    }

    /// Sets the per-second rate limits. Receivers that are not listed are unlimited.
    void setRateLimits(Map<ReceiverId, Integer> perSecond, Instant now) {
        buckets.keySet().retainAll(perSecond.keySet());
        perSecond.forEach((target, rate) -> {
            TokenBucket existing = buckets.get(target);
            if (existing == null || existing.perSecond() != rate) {
                buckets.put(target, TokenBucket.full(rate, now));
            }
        });
    }

    boolean permits(ReceiverId target, Instant now) {
        TokenBucket bucket = buckets.get(target);
        if (bucket != null && !bucket.hasToken(now)) {
            return false;
        }
        ReceiverState state = of(target);
        // A batch is sent as one message, regardless of its size.
        int limit = target.supportsBatching() ? Integer.MAX_VALUE : maxInFlight;
        return state.inFlight < state.breaker.allowedConcurrency(limit, now);
    }

    void attemptStarted(ReceiverId target, Instant now) {
        buckets.computeIfPresent(target, (_, bucket) -> bucket.consume(now));
        ReceiverState state = of(target);
        breakers.put(target, new ReceiverState(state.breaker, state.inFlight + 1));
    }

    void attemptFinished(ReceiverId target) {
        ReceiverState state = of(target);
        breakers.put(target, new ReceiverState(state.breaker, state.inFlight - 1));
    }

    boolean hasLastFailed(ReceiverId target) {
        return lastFailed.contains(target);
    }

    void recordOutcome(ReceiverId target, AttemptOutcome outcome, Instant now) {
        switch (outcome) {
            case AttemptOutcome.Delivered _ -> lastFailed.remove(target);
            case AttemptOutcome.Failed _, AttemptOutcome.Refused _, AttemptOutcome.Gone _ -> lastFailed.add(target);
            case AttemptOutcome.Postponed _, AttemptOutcome.Withheld _ -> {}
        }
        ReceiverState state = of(target);
        breakers.put(target, new ReceiverState(nextState(state.breaker, outcome, now), state.inFlight));
    }

    /// A refusal counts as a success, because it shows that the receiver is reachable.
    private CircuitBreaker nextState(CircuitBreaker breaker, AttemptOutcome outcome, Instant now) {
        return switch (outcome) {
            case AttemptOutcome.Delivered _, AttemptOutcome.Refused _, AttemptOutcome.Gone _ -> breaker.succeeded();
            case AttemptOutcome.Failed failed when failed.pause().isPositive() -> breaker.openFor(failed.pause(), now);
            case AttemptOutcome.Failed failed ->
                failed.messageRejected() ? breaker.succeeded() : breaker.failed(rules, now);
            case AttemptOutcome.Postponed _, AttemptOutcome.Withheld _ -> breaker;
        };
    }

    boolean isOpen(ReceiverId target, Instant now) {
        return of(target).breaker.isOpen(now);
    }

    boolean isClosed(ReceiverId target, Instant now) {
        return of(target).breaker.level(now) == 0;
    }

    Set<ReceiverId> open(Instant now) {
        return breakers.entrySet().stream()
                .filter(each -> each.getValue().breaker.isOpen(now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    int level(ReceiverId target, Instant now) {
        return of(target).breaker.level(now);
    }

    private ReceiverState of(ReceiverId target) {
        return breakers.getOrDefault(target, ReceiverState.INITIAL);
    }
}
