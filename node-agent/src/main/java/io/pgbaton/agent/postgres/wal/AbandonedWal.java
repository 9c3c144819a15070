package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The local WAL on `timeline` after `fork`, where the primary's history leaves that timeline.
public record AbandonedWal(DataDirectory directory, Timeline timeline, Lsn fork) {
    private static final int PAGE = 8192;
    private static final int PAGE_ADDRESS_OFFSET = 8;

    /// Whether it reaches the end of its first segment. If that is inside a record, PostgreSQL requests the next
    /// segment of the new timeline, which an idle primary has not written.
    public boolean fillsSegment() throws IOException {
        WalFiles files = WalFiles.of(directory, timeline);
        long lastPage = fork.bytes() - files.offsetOf(fork) + files.segmentSize() - PAGE;
        return isWritten(files, new Lsn(lastPage)) && readLong(files, fork.bytes()) != 0;
    }

    /// Whether the page has its own address, which recycled and unwritten pages do not.
    static boolean isWritten(WalFiles files, Lsn page) throws IOException {
        return readLong(files, page.bytes() + PAGE_ADDRESS_OFFSET) == page.bytes();
    }

    private static long readLong(WalFiles files, long position) throws IOException {
        return files.read(new Lsn(position), Long.BYTES)
                .map(bytes ->
                        ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).getLong())
                .orElse(0L);
    }

    /// Makes the WAL end at the fork. The server must be down, and its data files must have no later change.
    public void erase() throws IOException {
        WalFiles files = WalFiles.of(directory, timeline);
        long next = fork.bytes() - files.offsetOf(fork) + files.segmentSize();
        Path status = directory.wal().resolve("archive_status");
        Files.deleteIfExists(status.resolve(files.nameAt(fork) + ".ready"));
        try (FileChannel segment =
                FileChannel.open(directory.wal().resolve(files.nameAt(fork)), StandardOpenOption.WRITE)) {
            for (long at = files.offsetOf(fork); at < files.segmentSize(); ) {
                at += segment.write(ByteBuffer.allocate((int) Math.min(PAGE, files.segmentSize() - at)), at);
            }
            segment.force(false);
        }
        for (;
                Files.deleteIfExists(directory.wal().resolve(files.nameAt(new Lsn(next))));
                next += files.segmentSize()) {
            Files.deleteIfExists(status.resolve(files.nameAt(new Lsn(next)) + ".ready"));
        }
        DurableFiles.sync(directory.wal());
    }
}
