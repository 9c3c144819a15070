package io.pgbaton.monitor.kafka;

import io.smallrye.mutiny.Uni;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A dedicated thread that processes one channel's batches in order. It may block without affecting the event
/// loops, which also serve HTTP.
final class ChannelThread {

    private final ExecutorService thread;

    ChannelThread(String channel) {
        thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name(channel).daemon().factory());
    }

    /// The processing of one batch.
    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    /// Runs the work on this thread. The batch is acknowledged when the result completes.
    Uni<Void> submit(Work work) {
        return Uni.createFrom().voidItem().emitOn(thread).onItem().invoke(() -> {
            try {
                work.run();
            } catch (InterruptedException e) {
                throw new IllegalStateException("Interrupted by service shutdown", e);
            }
        });
    }

    /// Stops the thread and interrupts any blocked work.
    void stop() {
        thread.shutdownNow();
    }
}
