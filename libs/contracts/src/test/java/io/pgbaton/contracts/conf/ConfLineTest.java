package io.pgbaton.contracts.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfLineTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a = 'it''s # one' # two | a | it's # one
            A=b # c                 | a | b
            include 'x.conf'        | include | x.conf
            """)
    void parsesSettingsLikeRepmgr(String line, String name, String value) {
        assertThat(ConfLine.parse(line)).isEqualTo(new ConfLine.Setting(name, value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\uFEFFa = b", "\u00EF\u00BB\u00BFa = b"})
    void ignoresByteOrderMark(String line) {
        assertThat(ConfLine.parse(line)).isEqualTo(new ConfLine.Setting("a", "b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  ", "# a = b"})
    void ignoresBlankLinesAndComments(String line) {
        assertThat(ConfLine.parse(line)).isEqualTo(new ConfLine.Blank());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            = b       | invalid syntax: expected name = 'value'
            a = 'open | a: the closing quote is missing
            a = 'b' c | a: unexpected text after the closing quote; write a quote inside a value as ''
            """)
    void reportsSyntaxErrors(String line, String message) {
        assertThat(ConfLine.parse(line)).isEqualTo(new ConfLine.Wrong(message));
    }
}
