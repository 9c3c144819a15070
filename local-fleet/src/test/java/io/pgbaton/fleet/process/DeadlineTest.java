package io.pgbaton.fleet.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeadlineTest {

    private final Deadline far = Deadline.in(Duration.ofDays(1));

    @Test
    void returnsFirstValueWithoutCheckingAgain() {
        Iterator<Optional<String>> looks = List.of(
                        Optional.<String>empty(), Optional.of("n2"), Optional.<String>empty())
                .iterator();
        assertThat(far.awaitFound(looks::next)).contains("n2");
    }

    @Test
    void stopsWaitingWhenKeepWaitingIsFalse() {
        assertThat(far.awaitWhile(() -> false, () -> false)).isFalse();
        assertThat(far.awaitWhile(() -> false, () -> true)).isTrue();
    }

    @Test
    void returnsEmptyAfterDeadline() {
        assertThat(Deadline.in(Duration.ZERO).awaitFound(Optional::empty)).isEmpty();
    }
}
