package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The loss of a zone on brokers with default settings. Write gaps are measured by `./bench chaos`, not here.
@Tag("integration")
class ZoneLossTest {

    /// Kafka needs at least 7 s to fence the lost broker, so a lease of 6 s survives only through the grace period.
    @Test
    void primariesKeepRunningWhenBrokerServiceAndStandbyFailTogether() throws IOException, InterruptedException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);

        Map<String, JsonNode> results = ChaosProcess.run(List.of("zone-killed"), "--agent", "lease=6s");

        assertThat(results).containsOnlyKeys("zone-killed/orders", "zone-killed/billing", "zone-killed/stock");
        assertThat(results.values()).allSatisfy(result -> {
            assertThat(result.get("broken")).as(result.toPrettyString()).isEmpty();
            assertThat(result.at("/figures/handovers").asInt()).isZero();
            assertThat(result.at("/figures/acknowledged").asLong()).isPositive();
        });
    }
}
