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

    private static final Duration LAST_ATTEMPTS = Duration.ofSeconds(5);
    private static final Duration JOIN = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private final DeliveryQueue queue;
    private final Courier courier;
    private final OutcomeRecorder recorder;
    private final RetrySchedule schedule;
    private final Clock clock;
    private final ExecutorService attempts = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("delivery-", 0).factory());
    private final Thread loop = Thread.ofPlatform().name("dispatcher").daemon().unstarted(this::run);
    private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
    /// Non-blocking attempts in flight. Accessed by the dispatcher thread, and by [#stop] after that thread has
    /// exited.
    private int withoutThread;
    private volatile boolean open = true;

    private record Ended(QueuedDelivery queued, Attempt attempt) {}

    public Dispatcher(
            DeliveryQueue queue, Courier courier, OutcomeRecorder recorder, RetrySchedule schedule, Clock clock) {
        this.queue = queue;
        this.courier = courier;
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
            while (open) {
                begin();
                queue.awaitWork(clock.instant());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Processes completed attempts and starts those that are due.
    void begin() {
        for (Ended over = ended.poll(); over != null; over = ended.poll()) {
            concludeWithoutWaiting(over);
        }
        for (QueuedDelivery queued : queue.takeDue(clock.instant())) {
            if (!beginWithoutThread(queued)) {
                onThread(queued, () -> handle(queued));
            }
        }
    }

    private boolean beginWithoutThread(QueuedDelivery queued) {
        Function<AttemptOutcome, Attempt> attempt = timed(queued);
        Optional<CompletionStage<AttemptOutcome>> begun;
        try {
            begun = recorder.isOver(queued) ? Optional.empty() : courier.begin(queued.delivery());
        } catch (RuntimeException e) {
            begun = Optional.of(CompletableFuture.failedFuture(e));
        }
        begun.ifPresent(coming -> {
            withoutThread++;
            var _ = coming.whenComplete((outcome, fault) -> {
                ended.add(new Ended(queued, attempt.apply(fault == null ? outcome : ourFault(queued, fault))));
                queue.changed();
            });
        });
        return begun.isPresent();
    }

    private void concludeWithoutWaiting(Ended over) {
        withoutThread--;
        AttemptOutcome outcome = over.attempt.outcome();
        Instant now = clock.instant();
        if (outcome instanceof AttemptOutcome.Delivered && recorder.reserve()) {
            queue.attempted(over.queued, outcome, now);
            try {
                recorder.deliveredInReserved(tried(over.queued, over.attempt, now));
            } catch (RuntimeException e) {
                // The delivery succeeded, and an exception must not kill the shared dispatcher thread.
                LOG.error("Failed to finish processing delivery {}: {}", over.queued.id(), e, e);
            }
        } else {
            onThread(over.queued, () -> conclude(over.queued, over.attempt));
        }
    }

    @FunctionalInterface
    private interface Waiting {
        void run() throws InterruptedException;
    }

    private void onThread(QueuedDelivery queued, Waiting work) {
        attempts.execute(() -> {
            try {
                work.run();
            } catch (InterruptedException e) {
                // The service is stopping. The outcome is unknown, so the attempt is repeated after the restart.
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                conclude(queued, timed(queued).apply(ourFault(queued, e)));
            }
        });
    }

    /// Converts a bug to a failed attempt, so that it neither stops other deliveries nor blocks the lane forever.
    private static AttemptOutcome ourFault(QueuedDelivery queued, Throwable fault) {
        LOG.error("Failed to process delivery {} to {}: {}", queued.id(), queued.delivery().target(), fault, fault);
        return AttemptOutcome.Failed.because("internal error: " + fault);
    }

    private void handle(QueuedDelivery queued) throws InterruptedException {
        if (recorder.isOver(queued)) {
            recorder.bury(queued);
        } else {
            Function<AttemptOutcome, Attempt> attempt = timed(queued);
            conclude(queued, attempt.apply(courier.deliver(queued.delivery())));
        }
    }

    /// Starts timing an attempt and returns a function that completes it with the outcome.
    private Function<AttemptOutcome, Attempt> timed(QueuedDelivery queued) {
        Instant at = clock.instant();
        long begun = System.nanoTime();
        return outcome ->
                new Attempt(queued.progress().attempts() + 1, at, outcome, Duration.ofNanos(System.nanoTime() - begun));
    }

    private void conclude(QueuedDelivery queued, Attempt attempt) {
        Instant now = clock.instant();
        queue.attempted(queued, attempt.outcome(), now);
        // Fast path: nearly all attempts succeed, and a type switch costs as much as recording the success.
        if (!(attempt.outcome() instanceof AttemptOutcome.Undelivered undelivered)) {
            recorder.delivered(tried(queued, attempt, now));
            return;
        }
        switch (undelivered) {
            case AttemptOutcome.Refused refused -> recorder.giveUp(tried(queued, attempt, now), refused.reply());
            case AttemptOutcome.Gone gone -> recorder.gone(tried(queued, attempt, now), gone.reply());
            case AttemptOutcome.Failed failed -> followUp(queued, attempt, failed);
            case AttemptOutcome.Postponed postponed -> recorder.postpone(queued, postponed.until());
            case AttemptOutcome.Withheld withheld -> recorder.withhold(queued, withheld.reply());
        }
    }

    private void followUp(QueuedDelivery queued, Attempt attempt, AttemptOutcome.Failed failed) {
        Instant now = clock.instant();
        RetrySchedule.Failed so =
                new RetrySchedule.Failed(attempt.number(), queued.progress().since(), failed.pause());
        switch (schedule.after(so, now, RandomGenerator.getDefault().nextDouble())) {
            case RetrySchedule.Again again -> recorder.again(tried(queued, attempt, now.plus(again.in())));
            case RetrySchedule.Never never ->
                recorder.giveUp(tried(queued, attempt, now), never.why() + "; last error: " + failed.reply());
        }
    }

    private static QueuedDelivery tried(QueuedDelivery queued, Attempt attempt, Instant due) {
        return queued.with(queued.progress().tried(attempt, due));
    }

    /// Stops starting attempts and waits briefly for those in flight.
    public void stop() throws InterruptedException {
        open = false;
        loop.interrupt();
        loop.join(JOIN);
        long end = System.nanoTime() + LAST_ATTEMPTS.toNanos();
        while (withoutThread > 0 && System.nanoTime() < end) {
            Ended over = ended.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (over != null) {
                concludeWithoutWaiting(over);
            }
        }
        attempts.shutdown();
        if (!attempts.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            attempts.shutdownNow();
        }
    }
}
