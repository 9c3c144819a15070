package io.pgbaton.monitor.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pgbaton.fleet.access.MetricsReference;
import io.pgbaton.fleet.access.Promtool;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the shipped alerting rules with promtool.
@Tag("features")
class AlertRulesTest {

    private static final Path DIRECTORY = Path.of("..", "distribution", "src", "prometheus");

    @BeforeAll
    static void requirePromtool() {
        assumeThat(Promtool.isInstalled())
                .as("promtool is installed (package prometheus)")
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"check, pgbaton.rules.yml", "test, pgbaton.rules.test.yml"})
    void rulesPassPromtool(String command, String file) {
        ExternalCommand.Result result = Promtool.run(
                "promtool", command, "rules", DIRECTORY.resolve(file).toString());

        assertThat(result.status()).as(result.output()).isZero();
    }

    @Test
    void rulesUseOnlyDocumentedMetrics() throws IOException {
        String rules = Files.readString(DIRECTORY.resolve("pgbaton.rules.yml"));

        Stream<String> summarySeries = Pattern.compile("`(\\w+)` \\| summary")
                .matcher(Files.readString(Path.of("../docs/reference/metrics.md")))
                .results()
                .flatMap(row -> Stream.of(row.group(1) + "_sum", row.group(1) + "_count"));

        assertThat(Stream.concat(MetricsReference.names().stream(), summarySeries))
                .containsAll(Pattern.compile("\\bpgbaton_\\w+")
                        .matcher(rules)
                        .results()
                        .map(MatchResult::group)
                        .toList());
    }
}
