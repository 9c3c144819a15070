package io.pgbaton.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {

    @Test
    void alignsColumnsAfterWideCharacters() {
        assertThat(printed(Terminal.plain())).isEqualTo("""
                 Reason   | By
                ----------+-------
                 夜间维护 | alice
                 🚧 e\u0301te   | bob
                """);
    }

    @Test
    void truncatesWithoutSplittingCharacters() {
        assertThat(new Terminal(4, false).line(Color.NONE, "ab🚧cd")).isEqualTo("ab…");
        assertThat(new Terminal(5, false).line(Color.NONE, "ab🚧cd")).isEqualTo("ab🚧…");
    }

    private static String printed(Terminal terminal) {
        Table table = new Table("Reason", "By");
        table.row(Color.NONE, List.of("夜间维护", "alice"));
        table.row(Color.NONE, List.of("🚧 e\u0301te", "bob"));
        StringWriter text = new StringWriter();
        table.print(new PrintWriter(text), terminal);
        return text.toString();
    }
}
