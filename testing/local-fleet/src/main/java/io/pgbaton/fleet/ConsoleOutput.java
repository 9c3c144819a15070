package io.pgbaton.fleet;

import java.io.Console;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Writes console output. Uses colors only on a terminal and only if NO_COLOR is not set.
public final class ConsoleOutput {

    private final PrintStream out;
    private final boolean colors;

    public ConsoleOutput(PrintStream out, boolean colors) {
        this.out = out;
        this.colors = colors;
    }

    public static ConsoleOutput standard() {
        String noColor = Optional.ofNullable(System.getenv("NO_COLOR")).orElse("");
        boolean terminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        return new ConsoleOutput(System.out, terminal && noColor.isEmpty());
    }

    /// Returns an output that writes to standard error, for commands whose standard output carries data.
    public ConsoleOutput stderr() {
        return new ConsoleOutput(System.err, colors);
    }

    public void println(String line) {
        out.println(line);
        out.flush();
    }

    public void title(String line) {
        println("\n" + paint("1", line));
    }

    public void done(String what, long millis) {
        println("  " + paint("32", "✓") + " " + what + " "
                + paint("2", String.format(Locale.ROOT, "%.1f s", millis / 1000.0)));
    }

    public String green(String text) {
        return paint("32", text);
    }

    public String red(String text) {
        return paint("31", text);
    }

    public String dim(String text) {
        return paint("2", text);
    }

    /// Prints a table in which each column is as wide as its widest cell.
    public void table(List<List<String>> rows) {
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int column = 0; column < row.size(); column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder(" ");
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                line.append(' ').append(cell);
                if (column < row.size() - 1) {
                    line.append(" ".repeat(widths[column] - cell.length() + 1));
                }
            }
            println(line.toString().stripTrailing());
        }
    }

    private String paint(String code, String text) {
        return colors ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
