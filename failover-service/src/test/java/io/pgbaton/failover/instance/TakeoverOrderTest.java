package io.pgbaton.failover.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TakeoverOrderTest {

    private static final MonotonicTime NOW = new MonotonicTime(0);
    private static final OwnedPartition FENCING = OwnedPartition.begin(1, NOW);

    private final TakeoverOrder order = new TakeoverOrder();

    @Test
    void emptyFleetWaitsForItsFirstWriter() {
        assertThat(order.next(List.of(0, 1, 2), Map.of(), NOW)).containsExactly(0);
        assertThat(order.next(List.of(1, 2), Map.of(0, FENCING), NOW)).isEmpty();
        assertThat(order.next(List.of(1, 2), Map.of(0, FENCING), NOW.plus(Duration.ofSeconds(5))))
                .containsExactly(1);
    }

    @Test
    void emptyFleetThenConnectsFourWritersAtATime() {
        assertThat(order.next(List.of(2, 3, 4, 5), Map.of(0, FENCING.fenced(Map.of()), 1, FENCING), NOW))
                .containsExactly(2, 3, 4);
    }

    @Test
    void defersOnlyEmptyPartitionsAndOnlyForTenSeconds() {
        assertThat(order.mayDefer(0, NOW)).as("Kafka may have lost its data").isFalse();
        order.markOccupied(3);
        MonotonicTime later = NOW.plus(Duration.ofSeconds(10));

        assertThat(order.mayDefer(3, NOW)).isFalse();
        assertThat(order.mayDefer(0, NOW)).isTrue();
        assertThat(order.mayDefer(0, later)).isFalse();

        assertThat(order.next(List.of(), Map.of(0, FENCING), later)).isEmpty();
        assertThat(order.mayDefer(0, later)).as("in the next takeover").isTrue();
    }

    @Test
    void partitionThatWasRevokedWhileDeferredIsDeferredAgain() {
        order.markOccupied(3);
        assertThat(order.mayDefer(0, NOW)).isTrue();

        order.retain(Set.of(3));
        assertThat(order.mayDefer(0, NOW.plus(Duration.ofMinutes(1)))).isTrue();
    }

    @Test
    void occupiedPartitionsNeverWait() {
        List.of(1, 2, 3).forEach(order::markOccupied);

        assertThat(order.next(List.of(0, 1, 2), Map.of(3, FENCING, 4, FENCING), NOW))
                .containsExactly(1, 2);
    }

    @Test
    void emptyPartitionsFollowOneAtATime() {
        order.markOccupied(3);

        assertThat(order.next(List.of(0, 1), Map.of(3, FENCING.fenced(Map.of())), NOW))
                .isEmpty();
        assertThat(order.next(List.of(0, 1), Map.of(3, FENCING.live()), NOW)).containsExactly(0);
        assertThat(order.next(List.of(1), Map.of(0, FENCING), NOW)).isEmpty();
        assertThat(order.next(List.of(1), Map.of(0, FENCING.fenced(Map.of())), NOW))
                .containsExactly(1);
    }

    @Test
    void stuckTakeoverDoesNotBlockEmptyPartitions() {
        order.markOccupied(3);

        assertThat(order.next(List.of(0), Map.of(3, FENCING), NOW.plus(Duration.ofSeconds(5))))
                .containsExactly(0);
    }
}
