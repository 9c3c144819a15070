package io.pgbaton.credentials.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.record.RefusedRecord.Reason;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplayWatchTest {

    private static final String NODE = "orders/1";
    private static final long NOW = 1_000_000_000;

    private Instant now = Instant.ofEpochMilli(NOW);
    private final ReplayWatch watch = new ReplayWatch(new BusClock(() -> now));
    private long offset;

    private static ReplayWatch.Stamp stamp(long number, long millis) {
        return new ReplayWatch.Stamp(7, number, millis);
    }

    private Optional<Reason> heard(Topic topic, long at, ReplayWatch.Stamp stamp, long taken) {
        return watch.problem(
                new SignedRecord(topic.topicName(), 0, at, Instant.ofEpochMilli(taken), null, null, null), NODE, stamp);
    }

    private Optional<Reason> heard(ReplayWatch.Stamp stamp, long taken) {
        return heard(Topic.HEARTBEATS, offset++, stamp, taken);
    }

    @Test
    void acceptsEachSequenceNumberOnceInAnyOrder() {
        assertThat(heard(stamp(5, NOW), NOW)).isEmpty();
        assertThat(heard(stamp(9, NOW), NOW)).isEmpty();
        assertThat(heard(stamp(6, NOW), NOW)).isEmpty();
        assertThat(heard(stamp(5, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(heard(stamp(6, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(heard(stamp(9, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(heard(stamp(200, NOW), NOW)).isEmpty();
        assertThat(heard(stamp(137, NOW), NOW)).isEmpty();
        assertThat(heard(stamp(136, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(heard(new ReplayWatch.Stamp(8, 5, NOW), NOW)).isEmpty();
    }

    @Test
    void rejectsDelayedRecordEvenIfUnseen() {
        assertThat(heard(stamp(5, NOW), NOW + 14_000)).isEmpty();
        assertThat(heard(stamp(6, NOW), NOW + 16_000)).contains(Reason.OUTDATED);
        assertThat(heard(stamp(7, NOW + 99_000), NOW + 16_000)).contains(Reason.OUTDATED);
        assertThat(heard(Topic.EVENTS, 0, stamp(8, NOW), NOW + 60_000)).isEmpty();
    }

    @Test
    void resetsWhenConsumerSeeksBackward() {
        assertThat(heard(Topic.HEARTBEATS, 10, stamp(1, NOW), NOW)).isEmpty();
        assertThat(heard(Topic.HEARTBEATS, 11, stamp(2, NOW), NOW)).isEmpty();
        assertThat(heard(Topic.HEARTBEATS, 12, stamp(1, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(heard(Topic.HEARTBEATS, 10, stamp(1, NOW), NOW)).isEmpty();
        assertThat(heard(Topic.HEARTBEATS, 11, stamp(2, NOW), NOW)).isEmpty();
        assertThat(heard(Topic.HEARTBEATS, 12, stamp(1, NOW), NOW)).contains(Reason.REPLAYED);
    }

    /// A replayed copy of a superseded view must not become a consumer's first view.
    @Test
    void rejectsDecisionsSignedBeforeReadStart() {
        now = now.plusSeconds(3_600);
        assertThat(heard(Topic.DECISIONS, 500, stamp(1, NOW - 5_000), NOW)).contains(Reason.OUTDATED);
        assertThat(heard(Topic.DECISIONS, 501, stamp(2, NOW - 1), NOW + 1)).contains(Reason.OUTDATED);
        assertThat(heard(Topic.DECISIONS, 502, stamp(3, NOW + 1), NOW + 2)).isEmpty();
        assertThat(heard(Topic.DECISIONS, 0, stamp(1, NOW - 5), NOW)).isEmpty();
    }

    /// All earlier decisions have been deleted by retention, and this one is live.
    @Test
    void acceptsLiveDecisionAfterLongPause() {
        assertThat(heard(Topic.DECISIONS, 500, stamp(1, NOW - 5), NOW)).isEmpty();
    }
}
