package io.pgbaton.fleet.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeadlineTest {

    private final Deadline distantDeadline = Deadline.in(Duration.ofDays(1));

    @Test
    void returnsFirstValueWithoutCheckingAgain() {
        Iterator<Optional<String>> results = List.of(
                        Optional.<String>empty(), Optional.of("n2"), Optional.<String>empty())
                .iterator();
        assertThat(distantDeadline.awaitFound(results::next)).contains("n2");
    }

    @Test
    void stopsWaitingWhenKeepWaitingIsFalse() {
        assertThat(distantDeadline.awaitWhile(() -> false, () -> false)).isFalse();
        assertThat(distantDeadline.awaitWhile(() -> false, () -> true)).isTrue();
    }

    @Test
    void returnsEmptyAfterDeadline() {
        assertThat(Deadline.in(Duration.ZERO).awaitFound(Optional::empty)).isEmpty();
    }
}
