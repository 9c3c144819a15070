package io.pgbaton.agent.health;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Tests the file system of `pg_wal` without writing WAL, by flushing one block to a temporary file.
final class DiskProbe {

    /// `pg_basebackup` and `pg_rewind` skip files with this prefix.
    static final String FILE_NAME = "pgsql_tmp_pgbaton_probe";

    private static final int BLOCK_BYTES = 4_096;

    private final Path file;
    private final Duration timeout;
    private @Nullable FutureTask<Boolean> latest;

    DiskProbe(Path walDirectory, Duration timeout) {
        this.file = walDirectory.resolve(FILE_NAME);
        this.timeout = timeout;
    }

    /// Whether the block reached the disk in time. The write runs on another thread, because I/O to a stalled disk
    /// cannot be interrupted. No write starts while the previous one is blocked.
    boolean isWritable() {
        if (latest != null && !latest.isDone()) {
            return false;
        }
        FutureTask<Boolean> write = new FutureTask<>(this::write);
        latest = write;
        Thread.ofPlatform().name("disk probe").daemon().start(write);
        try {
            return write.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean write() throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            int written = channel.write(ByteBuffer.allocate(BLOCK_BYTES));
            channel.force(false);
            return written == BLOCK_BYTES;
        }
    }
}
