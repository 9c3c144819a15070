package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every finding in the threat model must name an existing test.
class ThreatModelTest {

    private static final Pattern TEST = Pattern.compile("`(\\w+Test)`");

    private static Set<String> tests() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../.."))) {
            return files.map(file -> file.toString().replace('\\', '/'))
                    .filter(file -> file.contains("/src/test/java/") && file.endsWith("Test.java"))
                    .map(file -> file.substring(file.lastIndexOf('/') + 1, file.length() - ".java".length()))
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void everyFindingNamesExistingTest() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../..", "docs", "security", "threat-model.md")).stream()
                .filter(line -> line.matches("\\| [CHML]\\d.*"))
                .toList();

        assertThat(rows).hasSizeGreaterThan(20).allMatch(row -> row.matches(".*(Test`|advisories\") \\|"));
        assertThat(rows.stream()
                        .flatMap(row -> TEST.matcher(row).results())
                        .map((MatchResult test) -> test.group(1))
                        .collect(Collectors.toSet()))
                .isSubsetOf(tests());
    }
}
