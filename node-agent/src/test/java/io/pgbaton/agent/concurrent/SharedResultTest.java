package io.pgbaton.agent.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedResultTest {

    private static final Duration LONG = Duration.ofSeconds(30);

    private final AtomicInteger started = new AtomicInteger();
    private final CountDownLatch release = new CountDownLatch(1);

    private int counted() throws InterruptedException {
        int number = started.incrementAndGet();
        release.await();
        return number;
    }

    @Test
    void concurrentAndRecentCallersShareOneResult() throws Exception {
        SharedResult<Integer> shared = new SharedResult<>(LONG);
        List<Future<Integer>> callers = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            callers.add(shared.submit(this::counted));
        }
        release.countDown();

        for (Future<Integer> caller : callers) {
            assertThat(SharedResult.await(caller, LONG)).isEqualTo(1);
        }
        assertThat(shared.get(LONG, this::counted)).isEqualTo(1);
    }

    @Test
    void doesNotStartSecondComputationWhileOneHangs() throws Exception {
        SharedResult<Integer> shared = new SharedResult<>(Duration.ZERO);

        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> shared.get(Duration.ofMillis(5), this::counted))
                    .isInstanceOf(TimeoutException.class);
        }
        assertThat(started).hasValue(1);

        release.countDown();
        await().until(() -> shared.get(LONG, this::counted) > 1);
    }
}
