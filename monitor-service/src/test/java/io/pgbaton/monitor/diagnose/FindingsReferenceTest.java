package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.diagnose.check.FindingKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Checks the generated list in docs/reference/findings.md. `-Dpgbaton.docs.write=true` regenerates it.
class FindingsReferenceTest {

    private static final String BEGIN = "<!-- findings: printed from the code -->\n\n";
    private static final String END = "\n\n<!-- end -->";

    @Test
    void referenceMatchesCode() throws IOException {
        Path file = Path.of("..", "docs", "reference", "findings.md");
        String text = Files.readString(file);
        int from = text.indexOf(BEGIN) + BEGIN.length();
        int to = text.indexOf(END, from);
        String expected =
                Diagnosis.kinds().stream().map(FindingsReferenceTest::entry).collect(Collectors.joining("\n\n"));
        if (Boolean.getBoolean("pgbaton.docs.write")) {
            Files.writeString(file, text.substring(0, from) + expected + text.substring(to));
            return;
        }
        assertThat(text.substring(from, to))
                .as("docs/reference/findings.md differs from the code: run this test with -Dpgbaton.docs.write=true")
                .isEqualTo(expected);
    }

    @Test
    void findingNamesAreUnique() {
        List<String> names = Diagnosis.kinds().stream().map(FindingKind::name).toList();

        assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.matches("[a-z]+(_[a-z]+)*"));
    }

    private static String entry(FindingKind kind) {
        return "### `%s`\n\n%s.\n\nSeverity: %s. Opens after %s%s.%s\n\n%s"
                .formatted(
                        kind.name(),
                        capitalize(kind.meaning()),
                        kind.severity().name().toLowerCase(Locale.ROOT),
                        duration(kind.minDuration().toSeconds()),
                        kind.limit().map(FindingsReferenceTest::limit).orElse(""),
                        kind.health() == Health.OK ? "" : health(kind.health()),
                        kind.advice());
    }

    private static String limit(FindingKind.Threshold limit) {
        return (limit.isUpperBound() ? " above " : " below ") + limit.quantity().written(limit.defaultValue());
    }

    private static String health(Health health) {
        return " Cluster health: " + health.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ".";
    }

    private static String duration(long seconds) {
        return seconds < 60 ? seconds + " s" : seconds < 3_600 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    private static String capitalize(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
