package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The WAL files in `pg_wal`. Reads the WAL of a failed primary to its end, and appends it on a candidate exactly
/// as its WAL receiver would have (rule F5a).
public final class WalFiles {

    private static final int PAGE = 8192;
    private static final int PAGE_ADDRESS_OFFSET = 8;
    private static final int SIZE_SAMPLES = 4;
    private static final Pattern SEGMENT_NAME = Pattern.compile("[0-9A-F]{24}");

    private final Path directory;
    private final Timeline timeline;
    private final long segmentSize;

    private WalFiles(Path directory, Timeline timeline, long segmentSize) {
        this.directory = directory;
        this.timeline = timeline;
        this.segmentSize = segmentSize;
    }

    /// Takes the segment size from the largest of a few segments. A failed `pg_rewind` leaves truncated ones, and a
    /// running server may remove one at any time.
    public static WalFiles of(DataDirectory data, Timeline timeline) throws IOException {
        Path wal = data.wal();
        try (Stream<Path> files = Files.list(wal)) {
            long size = files.filter(file ->
                            SEGMENT_NAME.matcher(file.getFileName().toString()).matches())
                    .mapToLong(file -> file.toFile().length())
                    .filter(length -> Long.bitCount(length) == 1)
                    .limit(SIZE_SAMPLES)
                    .max()
                    .orElseThrow(() -> new IOException("pg_wal contains no segments"));
            return new WalFiles(wal, timeline, size);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    public Timeline timeline() {
        return timeline;
    }

    /// Returns the files of another timeline in the same directory.
    WalFiles forTimeline(Timeline other) {
        return new WalFiles(directory, other, segmentSize);
    }

    /// Returns the number of bytes from `at` to `until` or to the end of the segment, whichever comes first.
    int leftInSegment(Lsn at, Lsn until) {
        long left = segmentSize - offsetOf(at);
        return (int) Math.min(left, until.bytes() - at.bytes());
    }

    /// Returns the offset of an LSN within its segment.
    public long offsetOf(Lsn at) {
        return at.bytes() % segmentSize;
    }

    /// Reads bytes from one segment. Empty if the file is missing or too short.
    Optional<byte[]> read(Lsn from, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try (FileChannel channel = FileChannel.open(segmentOf(from.bytes()), StandardOpenOption.READ)) {
            while (bytes.hasRemaining()) {
                if (channel.read(bytes, offsetOf(from) + bytes.position()) < 0) {
                    return Optional.empty();
                }
            }
            return Optional.of(bytes.array());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /// Copies the WAL from `from` to the end of the last page whose header has the expected address. Recycled
    /// and unwritten pages have a different address. The zeros that pad a segment after a WAL switch are
    /// copied too. The copy ends early at the first page that starts at or after `until`.
    public long copyTo(OutputStream out, Lsn from, Lsn until) throws IOException {
        if (isRemoved(from)) {
            throw new IOException("the segment " + nameAt(from) + " has been removed");
        }
        long at = from.bytes();
        long copied = 0;
        ByteBuffer page = ByteBuffer.allocate(PAGE).order(ByteOrder.nativeOrder());
        while (at < until.bytes() && readPage(page, at - at % PAGE)) {
            int skipped = (int) (at % PAGE);
            out.write(page.array(), skipped, PAGE - skipped);
            copied += PAGE - skipped;
            at += PAGE - skipped;
        }
        return copied;
    }

    /// A missing segment is the end of the WAL only if no later one exists.
    private boolean isRemoved(Lsn at) throws IOException {
        if (Files.exists(segmentOf(at.bytes()))) {
            return false;
        }
        String missing = nameAt(at);
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> SEGMENT_NAME.matcher(name).matches() && name.compareTo(missing) > 0);
        }
    }

    private boolean readPage(ByteBuffer page, long address) throws IOException {
        Path segment = segmentOf(address);
        if (!Files.exists(segment)) {
            return false;
        }
        page.clear();
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.READ)) {
            long position = address % segmentSize;
            while (page.hasRemaining()) {
                int read = channel.read(page, position + page.position());
                if (read < 0) {
                    return false;
                }
            }
        }
        return page.getLong(PAGE_ADDRESS_OFFSET) == address || (isPadding(page, address) && isFinished(address));
    }

    /// After a WAL switch, PostgreSQL fills the segment with zeros, including the page headers.
    private boolean isPadding(ByteBuffer header, long address) {
        return address % segmentSize != 0 && header.getLong(0) == 0 && header.getLong(PAGE_ADDRESS_OFFSET) == 0;
    }

    /// Whether the server has moved on from the segment. Otherwise, its zeros are pages that were never
    /// written.
    private boolean isFinished(long address) throws IOException {
        Path status = directory.resolve("archive_status");
        String name = nameAt(new Lsn(address));
        if (Files.exists(status.resolve(name + ".ready")) || Files.exists(status.resolve(name + ".done"))) {
            return true;
        }
        long next = address - address % segmentSize + segmentSize;
        return read(new Lsn(next + PAGE_ADDRESS_OFFSET), Long.BYTES)
                .filter(bytes ->
                        ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).getLong() == next)
                .isPresent();
    }

    /// Verifies that every page in `tail`, which starts at `from`, has the expected address and the same
    /// format as the local WAL. Recovery would treat an invalid page as the end of the WAL or misread it.
    public void check(Path tail, Lsn from) throws IOException {
        long end = from.bytes() + Files.size(tail);
        Optional<Short> format = formatBefore(from);
        ByteBuffer header =
                ByteBuffer.allocate(PAGE_ADDRESS_OFFSET + Long.BYTES).order(ByteOrder.nativeOrder());
        try (FileChannel pages = FileChannel.open(tail, StandardOpenOption.READ)) {
            for (long at = (from.bytes() + PAGE - 1) / PAGE * PAGE; at < end; at += PAGE) {
                header.clear();
                boolean complete = at + PAGE <= end && pages.read(header, at - from.bytes()) == header.capacity();
                boolean expected = header.getLong(PAGE_ADDRESS_OFFSET) == at
                        && format.filter(here -> here != header.getShort(0)).isEmpty();
                if (!complete || !(expected || isPadding(header, at))) {
                    throw new IOException(
                            "the data received for " + new Lsn(at) + " is not a valid WAL page for this server");
                }
            }
        }
    }

    /// Returns the magic number of the segment before `from`. It differs between PostgreSQL major versions.
    private Optional<Short> formatBefore(Lsn from) throws IOException {
        long last = Math.max(0, from.bytes() - 1);
        return read(new Lsn(last - last % segmentSize), Short.BYTES)
                .map(bytes ->
                        ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).getShort());
    }

    /// Writes `tail` starting at `from`, creates zero-filled segments as needed, and syncs them. Returns the
    /// number of bytes written.
    public long append(InputStream tail, Lsn from) throws IOException {
        long at = from.bytes();
        byte[] buffer = new byte[16 * PAGE];
        for (int read = tail.read(buffer); read >= 0; read = tail.read(buffer)) {
            for (int done = 0; done < read; ) {
                long leftInSegment = segmentSize - at % segmentSize;
                int chunk = (int) Math.min(read - done, leftInSegment);
                writeTo(segmentOf(at), at % segmentSize, ByteBuffer.wrap(buffer, done, chunk));
                done += chunk;
                at += chunk;
            }
        }
        sync(from.bytes(), at);
        return at - from.bytes();
    }

    private void writeTo(Path segment, long position, ByteBuffer bytes) throws IOException {
        boolean isNew = !Files.exists(segment);
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (isNew) {
                channel.write(ByteBuffer.wrap(new byte[1]), segmentSize - 1);
            }
            long at = position;
            while (bytes.hasRemaining()) {
                at += channel.write(bytes, at);
            }
        }
    }

    private void sync(long from, long end) throws IOException {
        for (long at = from - from % segmentSize; at < end; at += segmentSize) {
            try (FileChannel channel = FileChannel.open(segmentOf(at), StandardOpenOption.WRITE)) {
                channel.force(false);
            }
        }
    }

    long segmentSize() {
        return segmentSize;
    }

    /// Returns the position at which the segment with this file name starts.
    public Lsn startOf(String name) {
        return new Lsn((Long.parseLong(name, 8, 16, 16) << 32) + Long.parseLong(name, 16, 24, 16) * segmentSize);
    }

    /// Returns the name of the segment that contains `lsn`.
    String nameAt(Lsn lsn) {
        return segmentOf(lsn.bytes()).getFileName().toString();
    }

    Path segmentOf(long address) {
        long number = address / segmentSize;
        long perLogId = 0x1_0000_0000L / segmentSize;
        return directory.resolve(
                String.format(Locale.ROOT, "%08X%08X%08X", timeline.value(), number / perLogId, number % perLogId));
    }
}
