package io.pgbaton.monitor.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualPagesTest {

    @Test
    void rendersTablesAndAnchors() {
        assertThat(ManualPages.html("reference/findings.md").orElseThrow()).contains("<table>", "id=\"no_primary\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reference/missing.md", "../application.properties", "reference/../reference/findings.md"})
    void servesNothingElse(String page) {
        assertThat(ManualPages.html(page)).isEmpty();
    }
}
