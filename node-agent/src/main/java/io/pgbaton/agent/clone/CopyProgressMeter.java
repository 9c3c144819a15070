package io.pgbaton.agent.clone;

import io.pgbaton.contracts.report.Copying;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Measures the progress of a program that reports none, from the size of its target directories. It also reseals
/// the target, whose permissions such programs reset.
final class CopyProgressMeter implements AutoCloseable {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(500);

    /// Walking many files is slow, so it may take at most a tenth of the time.
    private static final int IDLE_FACTOR = 9;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    private CopyProgressMeter(Runnable measure) {
        this.thread = Thread.ofVirtual().start(() -> repeat(measure));
    }

    /// The last of `directories` is the one to keep sealed.
    static CopyProgressMeter watch(List<Path> directories, long total, Consumer<Copying> progress) {
        CopyRate rate = new CopyRate();
        return new CopyProgressMeter(() -> {
            try {
                CopySeal.seal(directories.getLast());
            } catch (IOException e) {
                // Measure it anyway.
            }
            long bytes =
                    directories.stream().mapToLong(CopyProgressMeter::sizeOf).sum();
            progress.accept(rate.record(bytes, total, System.nanoTime()));
        });
    }

    private void repeat(Runnable measure) {
        try {
            long pause = 0;
            while (!closed.await(pause, TimeUnit.NANOSECONDS)) {
                long startNanos = System.nanoTime();
                measure.run();
                pause = Math.max(MIN_INTERVAL.toNanos(), IDLE_FACTOR * (System.nanoTime() - startNanos));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Files may disappear during the walk.
    private static long sizeOf(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.mapToLong(
                            file -> file.toFile().isFile() ? file.toFile().length() : 0)
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
