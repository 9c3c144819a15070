package io.pgbaton.credentials.signing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ClusterFilterTest {
    private static final byte[] OWN = {'a'};
    private static final byte[] OTHER = {'b'};
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final ClusterFilter filter = new ClusterFilter(OWN);

    private static SignedRecord record(long offset, byte[] key, long producer, long number) {
        Instant appended = START.plusMillis(offset * 10);
        ReplayDetector.Stamp stamp = new ReplayDetector.Stamp(producer, number, appended.toEpochMilli() - 5);
        return new SignedRecord(
                Topic.DECISIONS.topicName(),
                0,
                offset,
                appended,
                key,
                key,
                RecordSignature.unsigned(RecordSignature.Form.CERTIFICATE, stamp, OWN)
                        .encoded());
    }

    /// A reader that starts a day after the records were written.
    private static Predicate<SignedRecord> verifier() {
        ReplayDetector detector =
                new ReplayDetector(new KafkaClock(InstantSource.fixed(START.plus(Duration.ofDays(1)))));
        return record -> detector.problem(
                        record,
                        "service",
                        RecordSignature.read(Objects.requireNonNull(record.signature()))
                                .orElseThrow()
                                .stamp())
                .isEmpty();
    }

    @Test
    void verifiesOnlyTheFirstRecordAndThoseOfItsCluster() {
        List<Long> verified = new ArrayList<>();
        for (long offset = 0; offset < 1_000; offset++) {
            assertThat(filter.accepts(
                            record(offset, offset == 700 ? OWN : OTHER, 1, offset + 1),
                            each -> verified.add(each.offset())))
                    .isEqualTo(offset == 700);
        }
        assertThat(verified).containsExactly(0L, 700L);
    }

    @Test
    void agreesWithAnUnfilteredReaderOrGivesUp() {
        int gaveUp = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Long> numbers =
                    new ArrayList<>(LongStream.rangeClosed(1, 200).boxed().toList());
            Collections.swap(numbers, random.nextInt(200), random.nextInt(200));
            numbers.add(numbers.get(random.nextInt(200)));
            ClusterFilter filtered = new ClusterFilter(OWN);
            Predicate<SignedRecord> full = verifier();
            Predicate<SignedRecord> partial = verifier();
            long offset = random.nextInt(2);
            for (long number : numbers) {
                boolean own = number % 20 == 0;
                SignedRecord record = record(offset++, own ? OWN : OTHER, 1, number);
                boolean expected = full.test(record) && own;
                boolean accepted = filtered.accepts(record, partial);
                assertThat(accepted)
                        .as("seed %d, number %d", seed, number)
                        .isEqualTo(expected && !filtered.isAmbiguous());
            }
            gaveUp += filtered.isAmbiguous() ? 1 : 0;
        }
        assertThat(gaveUp).isBetween(1, 200);
    }

    @Test
    void givesUpWhenFloodedWithProducers() {
        for (long offset = 0; offset < 5_000; offset++) {
            assertThat(filter.accepts(record(offset, OTHER, offset, 1), _ -> true))
                    .isFalse();
        }
        assertThat(filter.isAmbiguous()).isTrue();
    }
}
