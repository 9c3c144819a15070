package io.pgbaton.fleet.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MetricsLinterTest {

    private static final String GOOD = """
            # HELP a_total so many
            # TYPE a_total counter
            a_total{b="c \\"d\\"",e="f"} 1.0
            a_total{b="c",e="f"} 2
            # HELP g_seconds how long
            # TYPE g_seconds histogram
            g_seconds_bucket{le="+Inf"} 2
            g_seconds_sum 1.5e-3
            g_seconds_count 2
            """;

    @Test
    void acceptsValidMetrics() {
        assertThat(MetricsLinter.problems(GOOD)).isEmpty();
    }

    @Test
    void reportsSameViolationsAsPromtool() {
        assertThat(MetricsLinter.problems(GOOD + """
                # TYPE up_total gauge
                up_total 1
                # HELP x_ms slow
                # TYPE x_ms counter
                x_ms 1
                x_ms 1
                bare 1
                a_total{b="late"} 3
                # EOF
                c{d=e} 1
                """))
                .containsExactlyInAnyOrder(
                        "up_total has no help text",
                        "up_total ends with _total but is not a counter",
                        "x_ms is a counter and does not end with _total",
                        "x_ms has no base unit",
                        "duplicate series: x_ms 1",
                        "bare has no TYPE before it",
                        "lines of a_total are not contiguous",
                        "invalid HELP or TYPE line: # EOF",
                        "invalid sample: c{d=e} 1");
    }
}
