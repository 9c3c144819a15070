package io.pgbaton.credentials.signing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.signing.SignatureViolation.Reason;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplayDetectorTest {

    private static final String NODE = "orders/1";
    private static final long NOW = 1_000_000_000;

    private Instant now = Instant.ofEpochMilli(NOW);
    private final ReplayDetector detector = new ReplayDetector(new KafkaClock(() -> now));
    private long offset;

    private static ReplayDetector.Stamp stamp(long number, long millis) {
        return new ReplayDetector.Stamp(7, number, millis);
    }

    private Optional<Reason> receive(Topic topic, long recordOffset, ReplayDetector.Stamp stamp, long appended) {
        return detector.problem(
                new SignedRecord(topic.topicName(), 0, recordOffset, Instant.ofEpochMilli(appended), null, null, null),
                NODE,
                stamp);
    }

    private Optional<Reason> receive(ReplayDetector.Stamp stamp, long appended) {
        return receive(Topic.HEARTBEATS, offset++, stamp, appended);
    }

    @Test
    void acceptsEachSequenceNumberOnceInAnyOrder() {
        assertThat(receive(stamp(5, NOW), NOW)).isEmpty();
        assertThat(receive(stamp(9, NOW), NOW)).isEmpty();
        assertThat(receive(stamp(6, NOW), NOW)).isEmpty();
        assertThat(receive(stamp(5, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(receive(stamp(6, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(receive(stamp(9, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(receive(stamp(200, NOW), NOW)).isEmpty();
        assertThat(receive(stamp(137, NOW), NOW)).isEmpty();
        assertThat(receive(stamp(136, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(receive(new ReplayDetector.Stamp(8, 5, NOW), NOW)).isEmpty();
    }

    @Test
    void rejectsDelayedRecordEvenIfUnseen() {
        assertThat(receive(stamp(5, NOW), NOW + 14_000)).isEmpty();
        assertThat(receive(stamp(6, NOW), NOW + 16_000)).contains(Reason.OUTDATED);
        assertThat(receive(stamp(7, NOW + 99_000), NOW + 16_000)).contains(Reason.OUTDATED);
        assertThat(receive(Topic.EVENTS, 0, stamp(8, NOW), NOW + 60_000)).isEmpty();
    }

    @Test
    void resetsWhenConsumerSeeksBackward() {
        assertThat(receive(Topic.HEARTBEATS, 10, stamp(1, NOW), NOW)).isEmpty();
        assertThat(receive(Topic.HEARTBEATS, 11, stamp(2, NOW), NOW)).isEmpty();
        assertThat(receive(Topic.HEARTBEATS, 12, stamp(1, NOW), NOW)).contains(Reason.REPLAYED);
        assertThat(receive(Topic.HEARTBEATS, 10, stamp(1, NOW), NOW)).isEmpty();
        assertThat(receive(Topic.HEARTBEATS, 11, stamp(2, NOW), NOW)).isEmpty();
        assertThat(receive(Topic.HEARTBEATS, 12, stamp(1, NOW), NOW)).contains(Reason.REPLAYED);
    }

    /// A replayed copy of a superseded view must not become a consumer's first view.
    @Test
    void rejectsDecisionsSignedBeforeReadStart() {
        now = now.plusSeconds(3_600);
        assertThat(receive(Topic.DECISIONS, 500, stamp(1, NOW - 5_000), NOW)).contains(Reason.OUTDATED);
        assertThat(receive(Topic.DECISIONS, 501, stamp(2, NOW - 1), NOW + 1)).contains(Reason.OUTDATED);
        assertThat(receive(Topic.DECISIONS, 502, stamp(3, NOW + 1), NOW + 2)).isEmpty();
        assertThat(receive(Topic.DECISIONS, 0, stamp(1, NOW - 5), NOW)).isEmpty();
    }

    /// All earlier decisions have been deleted by retention, and this one is live.
    @Test
    void acceptsLiveDecisionAfterLongPause() {
        assertThat(receive(Topic.DECISIONS, 500, stamp(1, NOW - 5), NOW)).isEmpty();
    }
}
