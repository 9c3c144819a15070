package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.metric.FamiliarMetric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that the reference tables match the code. `-Dpgbaton.docs.write=true` regenerates them.
class DocsTest {

    @Test
    void eventReferenceIsUpToDate() throws IOException {
        matches("events.md", "events", eventTable());
    }

    @Test
    void reasonReferenceIsUpToDate() throws IOException {
        matches("reasons.md", "reasons", reasonTable());
    }

    @Test
    void topicReferenceIsUpToDate() throws IOException {
        matches("topics.md", "topics", topicTable());
    }

    @Test
    void compatibleMetricReferenceIsUpToDate() throws IOException {
        matches("metrics.md", "compatible", metricTable());
    }

    private static String metricTable() {
        return table(
                List.of("Metric", "Tool", "Description"),
                Arrays.stream(FamiliarMetric.values())
                        .map(metric -> List.of(
                                "`" + metric.metricName() + "`",
                                "`" + metric.dialect().word() + "`",
                                metric.meaning())));
    }

    private static String eventTable() {
        return table(
                List.of("Event", "Severity", "repmgr event", "Description"),
                Arrays.stream(EventKind.values())
                        .map(kind -> List.of(
                                "`" + kind.wireName() + "`",
                                kind.severity().name().toLowerCase(Locale.ROOT),
                                kind.repmgrName().isEmpty() ? "–" : "`" + kind.repmgrName() + "`",
                                kind.meaning())));
    }

    private static String reasonTable() {
        return table(
                List.of("Reason", "Description"),
                Arrays.stream(Reason.values())
                        .filter(reason -> reason != Reason.UNKNOWN)
                        .map(reason -> List.of("`" + reason.name() + "`", reason.meaning())));
    }

    private static String topicTable() {
        return table(
                List.of("Topic", "Settings"),
                Arrays.stream(Topic.values())
                        .map(topic -> List.of(
                                "`" + topic.topicName() + "`",
                                topic.settings().entrySet().stream()
                                        .sorted(Map.Entry.comparingByKey())
                                        .map(setting -> "`" + setting.getKey() + "=" + setting.getValue() + "`")
                                        .collect(Collectors.joining(" ")))));
    }

    private static String table(List<String> head, Stream<List<String>> rows) {
        return Stream.concat(Stream.of(head, head.stream().map(column -> "---").toList()), rows)
                .map(cells -> cells.stream().collect(Collectors.joining(" | ", "| ", " |")))
                .collect(Collectors.joining("\n"));
    }

    private static void matches(String page, String section, String expected) throws IOException {
        Path file = Path.of("../..", "docs", "reference", page);
        String text = Files.readString(file);
        String begin = "<!-- " + section + ": printed from the code -->\n\n";
        String end = "\n\n<!-- end -->";
        int from = text.indexOf(begin) + begin.length();
        int to = text.indexOf(end, from);
        if (Boolean.getBoolean("pgbaton.docs.write")) {
            Files.writeString(file, text.substring(0, from) + expected + text.substring(to));
            return;
        }
        assertThat(text.substring(from, to))
                .as(
                        "%s differs from the code: run ./mvnw -pl libs/contracts test -Dquick -Dpgbaton.docs.write=true",
                        page)
                .isEqualTo(expected);
    }
}
