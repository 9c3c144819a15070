package io.pgbaton.notifier.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.notifier.incident.EventPosition;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OffsetTrackerTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");

    private final OffsetTracker offsetTracker = new OffsetTracker();

    @Test
    void commitsPastLastEventWhenAllAreSettled() {
        offsetTracker.assign(0, 10);
        offsetTracker.read(new EventPosition(0, 10), Set.of(), NOW);
        offsetTracker.read(new EventPosition(0, 14), Set.of(), NOW);

        assertThat(offsetTracker.committableOffsets()).isEqualTo(Map.of(0, 15L));
    }

    @Test
    void neverCommitsPastUnsettledEvent() {
        offsetTracker.assign(0, 0);
        offsetTracker.read(new EventPosition(0, 0), Set.of("a", "b"), NOW);
        offsetTracker.read(new EventPosition(0, 1), Set.of("c"), NOW);

        offsetTracker.settled(new EventPosition(0, 1), "c");
        offsetTracker.settled(new EventPosition(0, 0), "a");
        assertThat(offsetTracker.committableOffsets()).isEqualTo(Map.of(0, 0L));

        offsetTracker.settled(new EventPosition(0, 0), "b");
        assertThat(offsetTracker.committableOffsets()).isEqualTo(Map.of(0, 2L));
    }

    @Test
    void tracksPartitionsIndependently() {
        offsetTracker.assign(0, 0);
        offsetTracker.assign(1, 5);
        offsetTracker.read(new EventPosition(0, 0), Set.of("a"), NOW);
        offsetTracker.read(new EventPosition(1, 5), Set.of(), NOW);

        assertThat(offsetTracker.committableOffsets()).isEqualTo(Map.of(0, 0L, 1, 6L));
    }

    @Test
    void ignoresRevokedPartition() {
        offsetTracker.assign(0, 0);
        offsetTracker.read(new EventPosition(0, 0), Set.of("a"), NOW);
        offsetTracker.revoke(0);

        offsetTracker.settled(new EventPosition(0, 0), "a");
        offsetTracker.read(new EventPosition(0, 1), Set.of("b"), NOW);

        assertThat(offsetTracker.committableOffsets()).isEmpty();
        assertThat(offsetTracker.isOpen(new EventPosition(0, 0), "a")).isFalse();
    }
}
