package io.pgbaton.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CsvTest {

    @Test
    void quotesOnlyWhereNecessary() {
        assertThat(Csv.line(2, "orders-2", "a,b", "say \"no\"", "", "two\nlines"))
                .isEqualTo("2,orders-2,\"a,b\",\"say \"\"no\"\"\",,\"two\nlines\"");
    }

    @Test
    void quotedLineQuotesEveryField() {
        assertThat(Csv.quotedLine("Node \"n1\"", 1)).isEqualTo("\"Node \"\"n1\"\"\",\"1\"");
    }
}
