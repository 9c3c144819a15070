package io.pgbaton.contracts.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrintableTextTest {

    @ParameterizedTest
    @CsvSource({
        "001b, \\x1b",
        "0007, \\x07",
        "009b, \\x9b",
        "007f, \\x7f",
        "0000, \\x00",
        "202e, \\u202e",
        "2066, \\u2066",
        "d83d, \\ud83d",
        "dc18, \\udc18"
    })
    void escapesControlCharacters(String number, String escaped) {
        char evil = (char) Integer.parseInt(number, 16);

        assertThat(PrintableText.of("a" + evil + "[2Jb")).isEqualTo("a" + escaped + "[2Jb");
    }

    @Test
    void replacesLineBreaksWithSpaces() {
        assertThat(PrintableText.of("FATAL\r\n\tDETAIL\u2028more")).isEqualTo("FATAL   DETAIL more");
    }

    @Test
    void leavesPrintableTextUnchanged() {
        String plain = "C:\\x1b \"quoted\" 12 % of n\u00fcrnberg/1 \u2014 \ud83d\udc18";
        assertThat(PrintableText.of(plain)).isSameAs(plain);
    }

    @Test
    void truncatesWithEllipsis() {
        assertThat(PrintableText.shortened("12345", 5)).isEqualTo("12345");
        assertThat(PrintableText.shortened("123456", 5)).isEqualTo("1234…");
        assertThat(PrintableText.shortened("123\ud83d\udc186", 5)).isEqualTo("123…");
    }
}
