package io.pgbaton.agent.parameters;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParameterRulesTest {

    private final ParameterRules rules = new ParameterRules(
            ParameterRules.parseCatalog(List.of(
                    "work_mem\tuser\t\tINTEGER",
                    "future_command\tsighup\t\tSTRING",
                    "archive_command\tsighup\t\tSTRING",
                    "ssl\tsighup\t\tBOOLEAN")),
            Set.of("archive_command", "include", "primary_conninfo"));

    @ParameterizedTest
    @CsvSource({
        "future_command, allowed_parameters",
        "plperl.on_init, allowed_parameters",
        "ssl, allowed_parameters",
        "wrok_mem, unrecognized",
        "include, controlled by the agent",
        "primary_conninfo, controlled by the agent",
        "wal_level, stop replication"
    })
    void refuses(String name, String reason) {
        assertThat(rules.refusal(name, "minimal").orElseThrow()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"work_mem", "archive_command", "timezone"})
    void accepts(String name) {
        assertThat(rules.refusal(name, "1")).isEmpty();
    }
}
