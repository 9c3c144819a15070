package io.pgbaton.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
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

    @Test
    void keepsNumbersAndOrdinaryText() {
        assertThat(Csv.line(-1, "-0.5", "-", "dc-1", "=cmd()")).isEqualTo("-1,-0.5,-,dc-1,'=cmd()");
    }

    @Test
    void noFieldStartsFormula() {
        Random random = new Random(1);
        String alphabet = "=+-@ \t\r\",1(";
        for (int round = 0; round < 2_000; round++) {
            String field = random.ints(random.nextInt(5), 0, alphabet.length())
                            .mapToObj(index -> alphabet.substring(index, index + 1))
                            .collect(Collectors.joining())
                    + "A1";

            assertThat(List.of(Csv.line(field), Csv.quotedLine(field)))
                    .noneMatch(line -> line.matches("(?s)\"?\\s*[=+@-].*"));
        }
    }
}
