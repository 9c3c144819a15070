package io.pgbaton.cli.output;

import java.util.Arrays;

/// Renders numbers as a line of bars, scaled to the largest number. An unknown value is a blank.
public final class Sparkline {

    /// Marks an unknown value.
    public static final long UNKNOWN = -1;

    private static final String BARS = "▁▂▃▄▅▆▇█";

    private Sparkline() {}

    public static String of(long... numbers) {
        long max = Arrays.stream(numbers).max().orElse(0);
        StringBuilder line = new StringBuilder();
        Arrays.stream(numbers).forEach(number -> line.append(bar(number, max)));
        return line.toString();
    }

    /// The lowest bar is reserved for zero.
    private static char bar(long number, long max) {
        if (number <= 0) {
            return number == UNKNOWN ? ' ' : BARS.charAt(0);
        }
        double height = number * (BARS.length() - 1.0) / max;
        return BARS.charAt(Math.clamp(Math.round(height), 1, BARS.length() - 1));
    }
}
