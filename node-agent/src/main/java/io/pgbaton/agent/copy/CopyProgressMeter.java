package io.pgbaton.agent.copy;

import io.pgbaton.agent.layout.CopySeal;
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

    private static final Duration SHORTEST = Duration.ofMillis(500);

    /// Walking many files is slow, so it may take at most a tenth of the time.
    private static final int PAUSE_PER_LOOK = 9;

    private final CountDownLatch over = new CountDownLatch(1);
    private final Thread thread;

    private CopyProgressMeter(Runnable look) {
        this.thread = Thread.ofVirtual().start(() -> repeat(look));
    }

    /// The last of `directories` is the one to keep sealed.
    static CopyProgressMeter watch(List<Path> filled, long total, Consumer<Copying> progress) {
        CopyRate rate = new CopyRate();
        return new CopyProgressMeter(() -> {
            try {
                CopySeal.close(filled.getLast());
            } catch (IOException e) {
                // Measure it anyway.
            }
            long bytes = filled.stream().mapToLong(CopyProgressMeter::sizeOf).sum();
            progress.accept(rate.reached(bytes, total, System.nanoTime()));
        });
    }

    private void repeat(Runnable look) {
        try {
            long pause = 0;
            while (!over.await(pause, TimeUnit.NANOSECONDS)) {
                long began = System.nanoTime();
                look.run();
                pause = Math.max(SHORTEST.toNanos(), PAUSE_PER_LOOK * (System.nanoTime() - began));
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
        over.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
