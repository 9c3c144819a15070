package io.pgbaton.cli.output;

import java.util.Map;

/// The output device. `columns` is the terminal width, or 0 for a file or pipe, which gets plain, untruncated
/// lines.
public record Terminal(int columns, boolean colored) {

    private static final int MIN_COLUMNS = 40;
    /// The width of a terminal that does not report one. Lines are not truncated.
    private static final int UNKNOWN_WIDTH = Integer.MAX_VALUE;

    private static final int MIN_REMAINING_WIDTH = 20;
    private static final int MAX_REMAINING_WIDTH = 120;

    /// Creates a terminal from the width that the launcher script detected, which is empty if stdout is not a
    /// terminal. `System.console()` is avoided because it loads a line editor.
    public static Terminal of(String columns, Map<String, String> environment) {
        if (columns.isEmpty()) {
            return plain();
        }
        boolean noColor = !environment.getOrDefault("NO_COLOR", "").isEmpty()
                || environment.getOrDefault("TERM", "dumb").equals("dumb");
        return new Terminal(widthFrom(columns), !noColor);
    }

    public static Terminal plain() {
        return new Terminal(0, false);
    }

    public boolean isTerminal() {
        return columns > 0;
    }

    /// Returns the width that remains after `used` columns, clamped to a sensible range. Returns `fallback` for a
    /// file or a terminal of unknown width.
    public int remainingWidth(int used, int fallback) {
        return columns == 0 || columns == UNKNOWN_WIDTH
                ? fallback
                : Math.clamp(columns - used, MIN_REMAINING_WIDTH, MAX_REMAINING_WIDTH);
    }

    /// Truncates the line to the terminal width. Output to a file is never truncated.
    String fit(String line) {
        return columns == 0 || DisplayWidth.of(line) <= columns ? line : DisplayWidth.truncate(line, columns - 1) + "…";
    }

    /// Truncates and colors a line outside a table.
    public String line(Color color, String text) {
        return colorize(color, fit(text));
    }

    String colorize(Color color, String text) {
        return colored && color != Color.NONE ? color.escapeSequence() + text + "\u001b[0m" : text;
    }

    private static int widthFrom(String columns) {
        try {
            int width = Integer.parseInt(columns);
            return width == 0 ? UNKNOWN_WIDTH : Math.max(width, MIN_COLUMNS);
        } catch (NumberFormatException e) {
            return UNKNOWN_WIDTH;
        }
    }
}
