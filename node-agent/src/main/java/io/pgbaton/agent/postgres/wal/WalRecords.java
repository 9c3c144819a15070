package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/// Finds the end of the last complete record in `pg_wal`, which is where recovery will end. It verifies each
/// record's checksum and its link to the previous record. The layout is `XLogRecord` in PostgreSQL's `xlogrecord.h`.
public final class WalRecords {
    private static final int HEADER = 24;
    private static final int PREVIOUS_OFFSET = 8;
    private static final int INFO_OFFSET = 16;
    private static final int RESOURCE_MANAGER_OFFSET = 17;
    private static final int CRC_OFFSET = 20;
    private static final int ALIGNMENT = 8;
    private static final int XLOG_SWITCH = 0x40;
    private static final int COPY_BYTES = 1 << 20;

    private final WalPages pages;
    private final ByteBuffer header = ByteBuffer.allocate(HEADER).order(ByteOrder.nativeOrder());
    private final CRC32C crc = new CRC32C();
    private long previous = -1;
    private long end;

    private WalRecords(WalPages pages) {
        this.pages = pages;
    }

    /// Returns the end of the last complete record on `timeline` or its ancestors. The server may be running.
    ///
    /// @param known a position up to which the WAL is known to be valid. Reading starts just before it. It may be
    ///   inside a record, and the result is lower if that record is incomplete.
    /// @param progress receives the current position once per segment
    /// @throws IOException if the WAL before `known` is missing or unreadable
    public static Lsn end(DataDirectory data, Timeline timeline, Lsn known, Consumer<Lsn> progress) throws IOException {
        try (WalPages pages = pagesOf(data, timeline, known)) {
            return new WalRecords(pages).scan(known.bytes(), progress);
        }
    }

    /// Estimates the end of the WAL after `from` from a few page headers per segment. The result is rounded down to
    /// a page, and is not verified.
    public static Lsn estimateEnd(DataDirectory data, Timeline timeline, Lsn from) throws IOException {
        try (WalPages pages = pagesOf(data, timeline, from)) {
            long last = from.bytes() - from.bytes() % pages.segmentSize();
            for (long step = pages.segmentSize(); step >= pages.pageSize(); step /= 2) {
                while (pages.load(last + step)) {
                    last += step;
                }
            }
            return Lsn.furthest(from, new Lsn(last));
        }
    }

    /// Completes the first segment of `timeline` from the previous timeline's file, unless the WAL is `known` to
    /// extend beyond the switch point. A WAL receiver streams that segment again from its start. If it is
    /// interrupted, recovery prefers the incomplete file and ends before commits that the server has confirmed.
    public static void completeFirstSegment(DataDirectory data, Timeline timeline, Lsn known) throws IOException {
        TimelineHistory history = data.history(timeline);
        Lsn fork = history.beginOf(timeline).orElse(null);
        if (fork == null || known.compareTo(fork) > 0) {
            return;
        }
        WalFiles files = WalFiles.of(data, timeline);
        int length = (int) files.offsetOf(fork);
        Lsn start = new Lsn(fork.bytes() - length);
        Timeline parent = history.timelineAt(new Lsn(fork.bytes() - 1));
        WalFiles parentFiles = files.forTimeline(parent);
        if (length > 0
                && Files.exists(files.segmentOf(start.bytes()))
                && Files.exists(parentFiles.segmentOf(start.bytes()))
                && end(data, timeline, fork, _ -> {}).compareTo(fork) < 0
                && end(data, parent, fork, _ -> {}).compareTo(fork) >= 0) {
            try (InputStream shared = Files.newInputStream(parentFiles.segmentOf(start.bytes()))) {
                for (int done = 0; done < length; done += COPY_BYTES) {
                    byte[] part = shared.readNBytes(Math.min(COPY_BYTES, length - done));
                    files.append(new ByteArrayInputStream(part), new Lsn(start.bytes() + done));
                }
            }
        }
    }

    private static WalPages pagesOf(DataDirectory data, Timeline timeline, Lsn known) throws IOException {
        return new WalPages(WalFiles.of(data, timeline), data.history(timeline), Math.max(0, known.bytes() - 1));
    }

    private Lsn scan(long known, Consumer<Lsn> progress) throws IOException {
        end = boundaryBefore(known);
        long reported = end;
        while (readRecord(end)) {
            if (end - reported >= pages.segmentSize()) {
                reported = end;
                progress.accept(new Lsn(end));
            }
        }
        return new Lsn(end);
    }

    /// The first record has no link to verify, so it must start in known WAL. A partly overwritten page of a
    /// recycled segment contains old records with valid checksums.
    private long boundaryBefore(long known) throws IOException {
        int size = pages.pageSize();
        for (long page = roundUp(known, size) - size; page > 0 && pages.hasSegment(page); page -= size) {
            if (pages.load(page)) {
                long first = page + pages.headerSize() + roundUp(pages.continuedBytes(), ALIGNMENT);
                if (first < Math.min(known, page + size)) {
                    return pages.continuedBytes() == 0 ? page : first;
                }
            }
        }
        throw new IOException("pg_wal does not contain the WAL before " + new Lsn(known));
    }

    /// Advances `end` past the record at `boundary`. Returns false if that record is incomplete or invalid.
    private boolean readRecord(long boundary) throws IOException {
        int size = pages.pageSize();
        if (!pages.load(boundary) || (boundary % size == 0 && pages.continuedBytes() > 0)) {
            return false;
        }
        long start = boundary % size == 0 ? boundary + pages.headerSize() : boundary;
        long left = Integer.toUnsignedLong(pages.content().getInt((int) (start % size)));
        long at = start;
        header.clear();
        crc.reset();
        while (left > 0) {
            if (at % size == 0) {
                if (!pages.load(at)) {
                    return false;
                }
                if (pages.continuedBytes() != left) {
                    return pages.replacesContinuation() && readRecord(at);
                }
                at += pages.headerSize();
            }
            int length = (int) Math.min(left, size - at % size);
            consume((int) (at % size), length);
            at += length;
            left -= length;
        }
        if (!isValid()) {
            return false;
        }
        previous = start;
        end = roundUp(at, isSwitch() ? pages.segmentSize() : ALIGNMENT);
        return true;
    }

    private void consume(int offset, int length) {
        int ofHeader = Math.min(length, header.remaining());
        header.put(pages.content().slice(offset, ofHeader));
        crc.update(pages.content().slice(offset + ofHeader, length - ofHeader));
    }

    /// The checksum covers the data first and then the header.
    private boolean isValid() {
        crc.update(header.slice(0, CRC_OFFSET));
        return !header.hasRemaining()
                && (int) crc.getValue() == header.getInt(CRC_OFFSET)
                && (previous < 0 || header.getLong(PREVIOUS_OFFSET) == previous);
    }

    private boolean isSwitch() {
        return header.get(RESOURCE_MANAGER_OFFSET) == 0 && (header.get(INFO_OFFSET) & 0xF0) == XLOG_SWITCH;
    }

    private static long roundUp(long value, long unit) {
        return Math.ceilDiv(value, unit) * unit;
    }
}
