package io.pgbaton.cli.output;

import java.util.Map;

/// The output device. `columns` is the terminal width, or 0 for a file or pipe, which gets plain, untruncated
/// lines.
public record Terminal(int columns, boolean coloured) {

    private static final int NARROWEST = 40;
    /// The width of a terminal that does not report one. Lines are not truncated.
    private static final int UNKNOWN_WIDTH = Integer.MAX_VALUE;

    private static final int NARROWEST_PART = 20;
    private static final int WIDEST_PART = 120;

    /// Creates a terminal from the width that the launcher script detected, which is empty if stdout is not a
    /// terminal. `System.console()` is avoided because it loads a line editor.
    public static Terminal of(String columns, Map<String, String> environment) {
        if (columns.isEmpty()) {
            return plain();
        }
        boolean noColour = !environment.getOrDefault("NO_COLOR", "").isEmpty()
                || environment.getOrDefault("TERM", "dumb").equals("dumb");
        return new Terminal(widthFrom(columns), !noColour);
    }

    public static Terminal plain() {
        return new Terminal(0, false);
    }

    public boolean isTerminal() {
        return columns > 0;
    }

    /// Returns the width that remains after `used` columns, clamped to a sensible range. Returns `fallback` for a
    /// file or a terminal of unknown width.
    public int widthBeside(int taken, int usual) {
        return columns == 0 || columns == UNKNOWN_WIDTH
                ? usual
                : Math.clamp(columns - taken, NARROWEST_PART, WIDEST_PART);
    }

    /// Truncates the line to the terminal width. Output to a file is never truncated.
    String fit(String line) {
        return columns == 0 || DisplayWidth.of(line) <= columns ? line : DisplayWidth.cut(line, columns - 1) + "…";
    }

    /// Truncates and colors a line outside a table.
    public String line(Colour colour, String text) {
        return paint(colour, fit(text));
    }

    String paint(Colour colour, String text) {
        return coloured && colour != Colour.NONE ? colour.start() + text + "\u001b[0m" : text;
    }

    private static int widthFrom(String columns) {
        try {
            int width = Integer.parseInt(columns);
            return width == 0 ? UNKNOWN_WIDTH : Math.max(width, NARROWEST);
        } catch (NumberFormatException e) {
            return UNKNOWN_WIDTH;
        }
    }
}
