package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.Attempt;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.RetrySchedule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes due deliveries from the queue, attempts them and acts on the outcomes. The dispatcher thread never blocks
/// on I/O. It handles non-blocking attempts, which covers most webhooks, and runs all others on virtual threads.
public final class Dispatcher {

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private final DeliveryQueue queue;
    private final DeliverySender sender;
    private final OutcomeRecorder recorder;
    private final RetrySchedule schedule;
    private final Clock clock;
    private final ExecutorService attempts = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("delivery-", 0).factory());
    private final Thread loop = Thread.ofPlatform().name("dispatcher").daemon().unstarted(this::run);
    private final BlockingQueue<CompletedAttempt> completions = new LinkedBlockingQueue<>();
    /// Non-blocking attempts in flight. Accessed by the dispatcher thread, and by [#stop] after that thread has
    /// exited.
    private int asyncInFlight;
    private volatile boolean running = true;

    private record CompletedAttempt(QueuedDelivery queued, Attempt attempt) {}

    public Dispatcher(
            DeliveryQueue queue, DeliverySender sender, OutcomeRecorder recorder, RetrySchedule schedule, Clock clock) {
        this.queue = queue;
        this.sender = sender;
        this.recorder = recorder;
        this.schedule = schedule;
        this.clock = clock;
    }

    public void start() {
        loop.start();
    }

    public boolean isAlive() {
        return loop.isAlive();
    }

    private void run() {
        try {
            while (running) {
                dispatch();
                queue.awaitWork(clock.instant());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Processes completed attempts and starts those that are due.
    void dispatch() {
        for (CompletedAttempt completed = completions.poll(); completed != null; completed = completions.poll()) {
            completeAsync(completed);
        }
        for (QueuedDelivery queued : queue.takeDue(clock.instant())) {
            if (!startAsync(queued)) {
                runOnVirtualThread(queued, () -> handle(queued));
            }
        }
    }

    private boolean startAsync(QueuedDelivery queued) {
        Function<AttemptOutcome, Attempt> attempt = timed(queued);
        Optional<CompletionStage<AttemptOutcome>> started;
        try {
            started = recorder.isAbandoned(queued) ? Optional.empty() : sender.deliverAsync(queued.delivery());
        } catch (RuntimeException e) {
            started = Optional.of(CompletableFuture.failedFuture(e));
        }
        started.ifPresent(stage -> {
            asyncInFlight++;
            var _ = stage.whenComplete((outcome, fault) -> {
                completions.add(new CompletedAttempt(
                        queued, attempt.apply(fault == null ? outcome : internalError(queued, fault))));
                queue.signal();
            });
        });
        return started.isPresent();
    }

    private void completeAsync(CompletedAttempt completed) {
        asyncInFlight--;
        AttemptOutcome outcome = completed.attempt.outcome();
        Instant now = clock.instant();
        if (outcome instanceof AttemptOutcome.Delivered && recorder.reserve()) {
            queue.attempted(completed.queued, outcome, now);
            try {
                recorder.deliveredReserved(withAttempt(completed.queued, completed.attempt, now));
            } catch (RuntimeException e) {
                // The delivery succeeded, and an exception must not kill the shared dispatcher thread.
                LOG.error("Failed to finish processing delivery {}: {}", completed.queued.id(), e, e);
            }
        } else {
            runOnVirtualThread(completed.queued, () -> complete(completed.queued, completed.attempt));
        }
    }

    @FunctionalInterface
    private interface BlockingTask {
        void run() throws InterruptedException;
    }

    private void runOnVirtualThread(QueuedDelivery queued, BlockingTask work) {
        attempts.execute(() -> {
            try {
                work.run();
            } catch (InterruptedException e) {
                // The service is stopping. The outcome is unknown, so the attempt is repeated after the restart.
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                complete(queued, timed(queued).apply(internalError(queued, e)));
            }
        });
    }

    /// Converts a bug to a failed attempt, so that it neither stops other deliveries nor blocks the lane forever.
    private static AttemptOutcome internalError(QueuedDelivery queued, Throwable fault) {
        LOG.error(
                "Failed to process delivery {} to {}: {}",
                queued.id(),
                queued.delivery().target(),
                fault,
                fault);
        return AttemptOutcome.Failed.because("internal error: " + fault);
    }

    private void handle(QueuedDelivery queued) throws InterruptedException {
        if (recorder.isAbandoned(queued)) {
            recorder.deadLetter(queued);
        } else {
            Function<AttemptOutcome, Attempt> attempt = timed(queued);
            complete(queued, attempt.apply(sender.deliver(queued.delivery())));
        }
    }

    /// Starts timing an attempt and returns a function that completes it with the outcome.
    private Function<AttemptOutcome, Attempt> timed(QueuedDelivery queued) {
        Instant at = clock.instant();
        long started = System.nanoTime();
        return outcome -> new Attempt(
                queued.progress().attempts() + 1, at, outcome, Duration.ofNanos(System.nanoTime() - started));
    }

    private void complete(QueuedDelivery queued, Attempt attempt) {
        Instant now = clock.instant();
        queue.attempted(queued, attempt.outcome(), now);
        // Fast path: nearly all attempts succeed, and a type switch costs as much as recording the success.
        if (!(attempt.outcome() instanceof AttemptOutcome.Undelivered undelivered)) {
            recorder.delivered(withAttempt(queued, attempt, now));
            return;
        }
        switch (undelivered) {
            case AttemptOutcome.Refused refused -> recorder.giveUp(withAttempt(queued, attempt, now), refused.reply());
            case AttemptOutcome.Gone gone -> recorder.gone(withAttempt(queued, attempt, now), gone.reply());
            case AttemptOutcome.Failed failed -> retryOrGiveUp(queued, attempt, failed);
            case AttemptOutcome.Postponed postponed -> recorder.postpone(queued, postponed.until());
            case AttemptOutcome.Withheld withheld -> recorder.withhold(queued, withheld.reply());
        }
    }

    private void retryOrGiveUp(QueuedDelivery queued, Attempt attempt, AttemptOutcome.Failed failed) {
        Instant now = clock.instant();
        RetrySchedule.Failed history =
                new RetrySchedule.Failed(attempt.number(), queued.progress().since(), failed.pause());
        switch (schedule.after(history, now, RandomGenerator.getDefault().nextDouble())) {
            case RetrySchedule.Retry again ->
                recorder.scheduleRetry(withAttempt(queued, attempt, now.plus(again.in())));
            case RetrySchedule.GiveUp never ->
                recorder.giveUp(withAttempt(queued, attempt, now), never.reason() + "; last error: " + failed.reply());
        }
    }

    private static QueuedDelivery withAttempt(QueuedDelivery queued, Attempt attempt, Instant due) {
        return queued.with(queued.progress().withAttempt(attempt, due));
    }

    /// Stops starting attempts and waits briefly for those in flight.
    public void stop() throws InterruptedException {
        running = false;
        loop.interrupt();
        loop.join(STOP_TIMEOUT);
        long end = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        while (asyncInFlight > 0 && System.nanoTime() < end) {
            CompletedAttempt completed = completions.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (completed != null) {
                completeAsync(completed);
            }
        }
        attempts.shutdown();
        if (!attempts.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            attempts.shutdownNow();
        }
    }
}
