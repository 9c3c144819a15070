package io.pgbaton.failover.kafka;

import io.pgbaton.credentials.signing.ClaimedSender;
import io.pgbaton.credentials.signing.RecordSigner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// Reduces one partition's reports from before a takeover to each agent's last WAL position and last description
/// (rule O1), so that the others need not be verified and parsed.
///
/// The records are unverified at this point. If a replacement proves invalid, the caller must read the range again
/// in full.
final class ReportCompaction {

    /// Ends the compaction early. Each of 24 partitions needs a third of this at 10,000 clusters.
    private static final int MAX_BYTES = 8 << 20;

    /// An estimate for a record's objects and signature.
    private static final int OVERHEAD_BYTES = 400;

    private final long start;
    private final long end;
    private final Map<Series, Latest> latest = new HashMap<>();
    private final List<ConsumerRecord<byte[], byte[]>> others = new ArrayList<>();
    private final NavigableSet<Long> replacements = new TreeSet<>();
    private long bytes;
    private boolean collecting = true;

    private enum Kind {
        POSITION,
        DESCRIPTION
    }

    private record Series(String serial, long producerId, Kind kind) {}

    private record Latest(ConsumerRecord<byte[], byte[]> record, long number, boolean replacement) {}

    /// Compacts the offsets from `start` up to, but not including, `end`.
    ReportCompaction(long start, long end) {
        this.start = start;
        this.end = end;
    }

    long start() {
        return start;
    }

    boolean isCollecting() {
        return collecting;
    }

    /// Whether to call [#finish], given the next offset to fetch.
    boolean isComplete(long position) {
        return collecting && (position >= end || bytes > MAX_BYTES);
    }

    void add(ConsumerRecord<byte[], byte[]> record) {
        bytes += sizeOf(record);
        Kind kind = record.offset() < end ? kindOf(record.value()) : null;
        ClaimedSender sender = senderOf(record);
        if (kind == null || sender == null) {
            others.add(record);
            return;
        }
        latest.merge(
                new Series(sender.serial(), sender.producerId(), kind),
                new Latest(record, sender.number(), false),
                this::newer);
    }

    private Latest newer(Latest held, Latest next) {
        boolean advances = next.number() > held.number();
        bytes -= sizeOf((advances ? held : next).record());
        Latest kept = advances ? next : held;
        return new Latest(kept.record(), kept.number(), true);
    }

    /// Returns the remaining records in the order of their offsets.
    List<ConsumerRecord<byte[], byte[]>> finish() {
        collecting = false;
        List<ConsumerRecord<byte[], byte[]>> kept = new ArrayList<>(others);
        for (Latest each : latest.values()) {
            kept.add(each.record());
            if (each.replacement()) {
                replacements.add(each.record().offset());
            }
        }
        latest.clear();
        others.clear();
        kept.sort(Comparator.comparingLong(ConsumerRecord::offset));
        return kept;
    }

    /// Whether other records were dropped in favor of the one at `offset`.
    boolean isReplacement(long offset) {
        return replacements.contains(offset);
    }

    boolean hasReplacementAfter(long offset) {
        return replacements.higher(offset) != null;
    }

    private static int sizeOf(ConsumerRecord<byte[], byte[]> record) {
        return OVERHEAD_BYTES + record.serializedKeySize() + record.serializedValueSize();
    }

    private static @Nullable ClaimedSender senderOf(ConsumerRecord<byte[], byte[]> record) {
        Header header = record.headers().lastHeader(RecordSigner.HEADER);
        return header == null || header.value() == null
                ? null
                : ClaimedSender.of(header.value()).orElse(null);
    }

    /// Recognizes reports as agents write them. Any other record is kept.
    private static @Nullable Kind kindOf(byte @Nullable [] value) {
        String json = value == null ? "" : new String(value, StandardCharsets.ISO_8859_1);
        if (json.startsWith("{\"type\":\"heartbeat\",")) {
            return json.contains("wal\":{") ? Kind.POSITION : null;
        }
        return json.startsWith("{\"type\":\"node\",") ? Kind.DESCRIPTION : null;
    }
}
