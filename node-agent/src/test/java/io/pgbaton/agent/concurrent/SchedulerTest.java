package io.pgbaton.agent.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SchedulerTest {

    private final Scheduler scheduler = new Scheduler();
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    @Test
    void blockedAndFailingJobsStopNoOther() {
        AtomicInteger blocked = new AtomicInteger();
        for (int job = 0; job < 4; job++) {
            scheduler.every(1, "block", () -> {
                blocked.incrementAndGet();
                new CountDownLatch(1).await();
            });
        }
        scheduler.every(1, "fail", () -> {
            runs.incrementAndGet();
            throw new IOException("expected");
        });

        await().atMost(Duration.ofMinutes(1)).until(() -> runs.get() >= 3);
        assertThat(blocked).hasValue(4);

        List<Thread> running = scheduler.stop();
        assertThat(running).hasSizeGreaterThanOrEqualTo(4);
        await().atMost(Duration.ofMinutes(1)).until(() -> running.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void signalDuringARunCausesAnother() {
        CountDownLatch signaled = new CountDownLatch(1);
        scheduler
                .every(Duration.ofDays(1).toMillis(), "react", () -> {
                    runs.incrementAndGet();
                    signaled.await();
                })
                .alsoOnSignal();
        await().atMost(Duration.ofMinutes(1)).until(() -> runs.get() == 1);

        scheduler.signal();
        signaled.countDown();

        await().atMost(Duration.ofMinutes(1)).until(() -> runs.get() == 2);
    }
}
