package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StatusReportTest {

    @Test
    void statusOfUndescribedNodeSurvivesJsonRoundTrip() {
        Instant now = Instant.parse("2026-11-23T04:00:00Z");
        ClusterStatus status = StatusReport.of(MonitoredCluster.unknown(new ClusterId("orders"))
                .with(Node.of("orders", 1).primary(1, 5_000), now)
                .at(now));

        assertThat(JsonCodec.read(JsonCodec.write(status), ClusterStatus.class))
                .isEqualTo(new JsonCodec.Known<>(status));
    }
}
