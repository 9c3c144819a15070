package io.pgbaton.contracts.conf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepmgrConfTest {

    @TempDir
    private Path directory = Path.of("");

    private Map<String, String> read(String text) throws IOException {
        return RepmgrConf.read(Files.writeString(directory.resolve("repmgr.conf"), text, StandardCharsets.ISO_8859_1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        location 'a\\'b\\101\\\\c'      | location              | a'bA\\c
        location='a\\tb\\q$1' # it's    | location              | a\tbq$1
        location='it''s # \\\\'         | location              | it's # \\
        location='\\303\\244'           | location              | ä
        location=dc1 # it's 'a\\'       | location              | dc1
        node_id=1x                      | node_id               | 1
        priority=''                     | priority              | 0
        priority=' +7'                  | priority              | 7
        promote_check_timeout=2min      | promote_check_timeout | 2
        tablespace_mapping='/a\\\\=x=/b' | tablespace_mapping   | /a=x=/b
        """)
    void readsValuesLikeRepmgr(String line, String name, String value) throws IOException {
        assertThat(read(line)).isEqualTo(Map.of(name, value));
    }

    @Test
    void lastValueWinsExceptForTablespaceMappingsAndOtherLetterCase() throws IOException {
        assertThat(read("""
                    priority=1
                    priority=2
                    PRIORITY=3
                    tablespace_mapping='/a=/b'
                    tablespace_mapping='/c=/d'
                    """)).containsEntry("priority", "2").containsEntry("tablespace_mapping", "/a=/b,/c=/d");
    }

    @Test
    void followsIncludesAndIgnoresEncodingOfComments() throws IOException {
        Files.createDirectories(directory.resolve("d/old.conf"));
        Files.writeString(directory.resolve("d/1.conf"), "priority=1\nlocation=a\n");
        Files.writeString(directory.resolve("d/2.conf"), "priority=2\n");
        Files.writeString(directory.resolve("d/.3.conf"), "location=hidden\n");

        assertThat(read("# geändert\r\nINCLUDE_DIR 'd'\r\ninclude_if_exists 'none'\r\n"))
                .isEqualTo(Map.of("priority", "2", "location", "a"));
    }

    @Test
    void reportsErrorsWithTheirLocation() {
        assertThatThrownBy(() -> read("\nlocation='a")).hasMessageStartingWith("repmgr.conf line 2: location: ");
        assertThatThrownBy(() -> read("include 'none'")).hasMessageEndingWith("none: no such file");
        assertThatThrownBy(() -> read("include 'repmgr.conf'")).hasMessageContaining("nested more deeply");
    }
}
