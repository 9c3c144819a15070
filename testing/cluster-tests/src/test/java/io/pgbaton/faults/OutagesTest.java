package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The outage scenarios of `./bench chaos`, except the one in [ZoneLossTest] and the rolling upgrade, which needs an
/// older distribution. Each scenario checks its own expectations; time limits are left to the bench.
@Tag("long")
class OutagesTest {

    /// Each group shares one fleet. Seed 2 makes the standbys lag before the power loss.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "virtual-ip",
                "primary-host-lost,zone-cut-off,primary-zone-killed,primary-zone-cut-off,broker-frozen,rolling-broker-restart,kafka-down",
                "kafka-data-lost,kafka-data-lost-restart,backend-killed-twice,lag-limit-forgotten,power-loss"
            })
    void everyClusterMeetsExpectations(String group) throws IOException, InterruptedException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        List<String> scenarios = List.of(group.split(",", -1));

        Map<String, JsonNode> results = ChaosProcess.run(scenarios, "--seed", "2", "--agent", "lease=6s");

        assertThat(results.keySet())
                .containsExactlyInAnyOrderElementsOf(scenarios.stream()
                        .flatMap(name -> Stream.of(name + "/orders", name + "/billing", name + "/stock"))
                        .toList());
        assertThat(results.values()).allSatisfy(result -> {
            assertThat(result.get("broken")).as(result.toPrettyString()).isEmpty();
            assertThat(result.at("/figures/acknowledged").asLong()).isPositive();
        });
    }
}
