package io.pgbaton.cli.output;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/// A table in the style of psql and repmgr: a header, a separator line, and one line per row.
public final class Table {

    private final List<String> names;
    private final List<Row> rows = new ArrayList<>();

    private record Row(Color color, List<String> cells) {}

    public Table(String... names) {
        this.names = List.of(names);
    }

    public void row(Color color, List<String> cells) {
        if (cells.size() != names.size()) {
            throw new IllegalArgumentException(cells.size() + " cells for " + names.size() + " columns");
        }
        rows.add(new Row(color, List.copyOf(cells)));
    }

    public void print(PrintWriter out, Terminal terminal) {
        int[] widths = widths();
        out.println(terminal.fit(line(names, widths)));
        out.println(terminal.fit(rule(widths)));
        for (Row row : rows) {
            out.println(terminal.colorize(row.color(), terminal.fit(line(row.cells(), widths))));
        }
    }

    private int[] widths() {
        int[] widths = new int[names.size()];
        for (int column = 0; column < widths.length; column++) {
            widths[column] = DisplayWidth.of(names.get(column));
            for (Row row : rows) {
                widths[column] =
                        Math.max(widths[column], DisplayWidth.of(row.cells().get(column)));
            }
        }
        return widths;
    }

    private static String line(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            line.append(column == 0 ? " " : " | ").append(cells.get(column));
            line.repeat(' ', widths[column] - DisplayWidth.of(cells.get(column)));
        }
        return line.toString().stripTrailing();
    }

    private static String rule(int[] widths) {
        StringBuilder rule = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            rule.append(column == 0 ? "" : "+").repeat('-', widths[column] + 2);
        }
        return rule.toString();
    }
}
