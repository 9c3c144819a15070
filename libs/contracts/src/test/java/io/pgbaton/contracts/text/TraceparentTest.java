package io.pgbaton.contracts.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceparentTest {

    @Test
    void derivesSameTraceFromSameOccurrence() {
        Traceparent trace = Traceparent.of("orders|7");

        assertThat(Traceparent.of("orders|7")).isEqualTo(trace);
        assertThat(Traceparent.of("orders|8").trace()).isNotEqualTo(trace.trace());
        assertThat(Traceparent.parse(trace.toString())).contains(trace);
        assertThat(trace.child("frozen")).matches("[0-9a-f]{16}").isNotEqualTo(trace.span());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00-1-2-01", "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01", "\n"})
    void rejectsInvalidText(String text) {
        assertThat(Traceparent.parse(text)).isEmpty();
        assertThat(Traceparent.parse(null)).isEmpty();
    }
}
