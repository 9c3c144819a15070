package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.fleet.hosts.HostRequirements;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A short `./bench soak`. Its first round restarts the only standby that has the last commits (rules S1, S3).
class SoakTest {

    @Test
    @Tag("chaos-soak")
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    void strictModeKeepsEveryAcknowledgedValueUnderOverlappingFaults() throws IOException {
        assertSoakPasses("--seed=1");
    }

    @Test
    @Tag("chaos-upgrade")
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    void agentOfThePreviousReleaseKeepsTheGuarantees() throws IOException {
        String older = System.getProperty("pgbaton.upgrade.from", "");
        assumeTrue(!older.isEmpty(), "it requires the system property pgbaton.upgrade.from");
        assertSoakPasses("--old-agent=" + older);
    }

    private static void assertSoakPasses(String option) throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        assumeTrue(PostgresBinaries.find().majorVersion() >= 14, "pg_amcheck requires PostgreSQL 14 or later");

        Path logs = ChaosProcess.LOGS.resolve("soak");
        JsonNode report;
        try (ChaosProcess bench = new ChaosProcess(
                "soak", List.of("soak", option, "--faults=10", "--size=100", "--json", "--logs=" + logs))) {
            report = bench.request("soak", JsonNode.class).get(0);
        }

        assertThat(report.get("violations")).as(report.toPrettyString()).isEmpty();
        assertThat(report.at("/injected/faults").asInt()).isGreaterThanOrEqualTo(10);
        assertThat(report.at("/injected/dryRuns/compared").asInt()).isPositive();
        assertThat(report.get("handovers").asInt()).isPositive();
        assertThat(report.at("/operations/acknowledged").asLong()).isPositive();
        assertThat(report.at("/operations/reads").asLong()).isPositive();
    }
}
