package io.pgbaton.credentials.signing;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// Lets the reader of one cluster skip the other records of its partition without verifying them. It must
/// still accept exactly what a reader of the whole partition accepts (rule D3). Not thread-safe.
///
/// Other records affect a [ReplayDetector] in two ways. The first valid one marks the read start, so nothing
/// is skipped before it. A much higher sequence number from the same producer makes a record a replay.
/// Producers never write in that order, so the filter then gives up: see [#isAmbiguous].
public final class ClusterFilter {

    private static final int MAX_PRODUCERS = 4_096;

    /// An older record cannot be from after the signing of one that is still in time.
    private static final Duration RETENTION = ReplayDetector.MAX_DELAY.multipliedBy(4);

    private final byte[] key;
    /// The highest sequence number that skipped records claim for each producer, least recently seen first.
    private final SequencedMap<Long, Skipped> skipped = new LinkedHashMap<>();
    private boolean started;
    private boolean ambiguous;

    private record Skipped(long number, Instant appended) {}

    public ClusterFilter(byte[] key) {
        this.key = key.clone();
    }

    public boolean accepts(SignedRecord record, Predicate<SignedRecord> verifier) {
        if (ambiguous) {
            return false;
        }
        boolean own = Arrays.equals(key, record.key());
        if (!started) {
            started = verifier.test(record);
            return started && own;
        }
        Optional<ReplayDetector.Stamp> stamp = Optional.ofNullable(record.signature())
                .flatMap(RecordSignature::read)
                .map(RecordSignature::stamp);
        if (!own) {
            stamp.ifPresent(found -> skip(found, record.appended()));
            return false;
        }
        boolean valid = verifier.test(record);
        ambiguous = valid && stamp.filter(this::isOvertaken).isPresent();
        return valid && !ambiguous;
    }

    private void skip(ReplayDetector.Stamp stamp, Instant appended) {
        Skipped before = skipped.get(stamp.producerId());
        skipped.putLast(
                stamp.producerId(),
                new Skipped(before == null ? stamp.number() : Math.max(before.number(), stamp.number()), appended));
        if (skipped.size() > MAX_PRODUCERS) {
            ambiguous = skipped.pollFirstEntry()
                    .getValue()
                    .appended()
                    .plus(RETENTION)
                    .isAfter(appended);
        }
    }

    private boolean isOvertaken(ReplayDetector.Stamp stamp) {
        Skipped highest = skipped.get(stamp.producerId());
        return highest != null && highest.number() >= stamp.number() + ReplayDetector.WINDOW_SIZE;
    }

    /// Whether a record's validity depends on skipped records. The filter then accepts nothing more, and the
    /// caller must read the partition again without it.
    public boolean isAmbiguous() {
        return ambiguous;
    }
}
