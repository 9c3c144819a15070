package io.pgbaton.monitor.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// This test has no tag, because only the shard `unit` runs again after a change to any page.
class AlertRunbooksTest {

    @Test
    void everyAlertNamesAnExistingPage() throws IOException {
        String rules = Files.readString(Path.of("../distribution/src/prometheus/pgbaton.rules.yml"));

        assertThat(Pattern.compile("- alert: ").splitAsStream(rules).skip(1))
                .isNotEmpty()
                .allSatisfy(alert -> {
                    Matcher runbook = Pattern.compile("runbook: '(docs/[^']+)'").matcher(alert);
                    assertThat(runbook.find()).as(alert).isTrue();
                    assertThat(Path.of("..", runbook.group(1))).exists();
                });
    }
}
