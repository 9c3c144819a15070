package io.pgbaton.monitor.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// This test has no tag, because only the shard `unit` runs again after a change to any page.
class AlertRunbooksTest {

    private static final String PAGE = "docs/troubleshooting/on-call.md";
    private static final String RULES = "distribution/src/prometheus/pgbaton.rules.yml";

    @Test
    void everyAlertLinksToItsEntry() throws IOException {
        assertThat(sections(RULES, "- alert: ")).isNotEmpty().allSatisfy((alert, rule) -> {
            String anchor = alert.toLowerCase(Locale.ROOT);
            assertThat(rule).contains("runbook: '" + PAGE + "#" + anchor + "'");
        });
    }

    @Test
    void pageHasOneEntryForEachAlert() throws IOException {
        Map<String, String> alerts = sections(RULES, "- alert: ");
        Map<String, String> entries = sections(PAGE, "\n### ");

        assertThat(entries.keySet()).containsExactlyInAnyOrderElementsOf(alerts.keySet());
        for (String entry : entries.values()) {
            assertThat(entry).contains("\n- First command", "\n- Runbook");
        }
    }

    /// Returns the text after each `marker`, by its first line.
    private static Map<String, String> sections(String file, String marker) throws IOException {
        String text = Files.readString(Path.of("..", file));
        List<String> parts = Pattern.compile(marker).splitAsStream(text).toList();
        return parts.stream().skip(1).collect(Collectors.toMap(AlertRunbooksTest::firstLine, part -> part));
    }

    private static String firstLine(String text) {
        return text.substring(0, text.indexOf('\n'));
    }
}
