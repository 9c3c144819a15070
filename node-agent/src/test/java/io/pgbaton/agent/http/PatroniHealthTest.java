package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatroniHealthTest {

    @ParameterizedTest
    @CsvSource({
        "false, false, '', replica read-only async health readiness",
        "true, false, tag_rack=a%20b, replica read-only sync quorum read-only-sync read-only-quorum health readiness",
        "true, true, '', health readiness",
        "true, false, lag=1kB, health",
        "false, false, tag_rack=c, readiness",
        "false, false, tag_rack=a+b&tag_row=1, readiness",
        "false, false, replication_state=in+archive+recovery, health readiness"
    })
    void standbyPassesOnlyMatchingChecks(boolean synchronous, boolean drained, String query, String passing) {
        AgentNodeStatus base = MetricsTest.page();
        AgentNodeStatus status = new AgentNodeStatus(
                base.described(),
                base.heartbeat(),
                base.lease(),
                base.view(),
                0,
                Map.of(),
                List.of(),
                Map.of(),
                null,
                new RoutingState(Map.of("rack", "a b"), drained, synchronous, false));
        assertThat(
                        "primary leader standby-leader replica read-only sync async quorum read-only-sync read-only-quorum health readiness"
                                .split(" ", -1))
                .filteredOn(path -> PatroniHealth.check(
                                status, new WebRequest("GET", "/" + path, query, Map.of(), "", Optional.empty()))
                        .orElseThrow())
                .containsExactly(passing.split(" ", -1));
    }
}
