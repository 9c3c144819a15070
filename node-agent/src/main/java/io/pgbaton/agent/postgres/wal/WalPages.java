package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.contracts.id.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the pages of `pg_wal` along a timeline history. The layout is `XLogPageHeaderData` in PostgreSQL's
/// `xlog_internal.h`.
final class WalPages implements AutoCloseable {
    private static final int DEFAULT_PAGE_SIZE = 8192;
    private static final int INFO_OFFSET = 2;
    private static final int ADDRESS_OFFSET = 8;
    private static final int REMAINING_OFFSET = 16;
    private static final int PAGE_SIZE_OFFSET = 36;
    private static final int SHORT_HEADER = 24;
    private static final int LONG_HEADER = 40;
    private static final int FIRST_IS_CONTRECORD = 0x1;
    private static final int FIRST_IS_OVERWRITE_CONTRECORD = 0x8;

    private final WalFiles files;
    private final TimelineHistory history;
    private final ByteBuffer page;
    private @Nullable FileChannel segment;
    private long segmentStart = -1;
    private long address = -1;

    /// Takes the page size from the segment that contains `sample`.
    WalPages(WalFiles files, TimelineHistory history, long sample) throws IOException {
        this.files = files;
        this.history = history;
        long start = sample - sample % files.segmentSize();
        int size = filesAt(start)
                .read(new Lsn(start + PAGE_SIZE_OFFSET), Integer.BYTES)
                .map(bytes ->
                        ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).getInt())
                .filter(found -> Integer.bitCount(found) == 1 && found >= 1024 && found <= 65_536)
                .orElse(DEFAULT_PAGE_SIZE);
        this.page = ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
    }

    int pageSize() {
        return page.capacity();
    }

    long segmentSize() {
        return files.segmentSize();
    }

    /// Loads the page that contains `position`. Returns false if it is missing, unwritten or recycled.
    boolean load(long position) throws IOException {
        long wanted = position - position % pageSize();
        if (wanted == address) {
            return true;
        }
        address = -1;
        FileChannel channel = segmentAt(wanted);
        page.clear();
        while (page.hasRemaining()) {
            if (channel == null || channel.read(page, wanted - segmentStart + page.position()) < 0) {
                return false;
            }
        }
        if (page.getLong(ADDRESS_OFFSET) == wanted) {
            address = wanted;
        }
        return address == wanted;
    }

    boolean hasSegment(long position) throws IOException {
        return segmentAt(position) != null;
    }

    /// Returns the loaded page, including its header.
    ByteBuffer content() {
        return page;
    }

    int headerSize() {
        return address == segmentStart ? LONG_HEADER : SHORT_HEADER;
    }

    /// Returns how many bytes remain of a record that started on an earlier page.
    long continuedBytes() {
        return (page.getShort(INFO_OFFSET) & FIRST_IS_CONTRECORD) == 0
                ? 0
                : Integer.toUnsignedLong(page.getInt(REMAINING_OFFSET));
    }

    /// Whether crash recovery abandoned the record that would have continued on this page.
    boolean replacesContinuation() {
        return (page.getShort(INFO_OFFSET) & FIRST_IS_OVERWRITE_CONTRECORD) != 0;
    }

    private @Nullable FileChannel segmentAt(long position) throws IOException {
        long start = position - position % segmentSize();
        if (start != segmentStart) {
            close();
            segment = open(filesAt(start).segmentOf(start));
            segmentStart = start;
        }
        return segment;
    }

    /// The first segment of a timeline repeats the WAL before the switch point.
    private WalFiles filesAt(long start) {
        return files.forTimeline(history.timelineAt(new Lsn(start + files.segmentSize() - 1)));
    }

    /// To replace a segment with its archived copy, recovery deletes it and then renames `RECOVERYXLOG`.
    private static @Nullable FileChannel open(Path file) throws IOException {
        for (Path candidate : List.of(file, file.resolveSibling("RECOVERYXLOG"), file)) {
            try {
                return FileChannel.open(candidate);
            } catch (NoSuchFileException e) {
                // Try the next name.
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        if (segment != null) {
            segment.close();
        }
    }
}
