package io.pgbaton.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.text.Traceparent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TracedEventsTest {

    private static final Events.Said SAID = Events.Said.well("Primary in term 2", Map.of("millis", "40"));

    private static ClusterView view(Traceparent trace) {
        return new ClusterView(
                new ClusterId("orders"),
                4,
                ClusterView.Reign.NONE,
                new Phase.Steady(),
                List.of(),
                null,
                trace.toString());
    }

    @Test
    void addsTraceToPrimaryChangeEvents() {
        Traceparent trace = Traceparent.of("a failover");

        assertThat(EventSender.traced(EventKind.STANDBY_PROMOTE, SAID, view(trace)))
                .containsEntry(Traceparent.NAME, trace.toString())
                .containsEntry("millis", "40");
        assertThat(EventSender.traced(EventKind.AGENT_START, SAID, view(trace))).isEqualTo(SAID.data());
        assertThat(EventSender.traced(EventKind.STANDBY_PROMOTE, SAID, ClusterView.empty(new ClusterId("orders"))))
                .isEqualTo(SAID.data());
    }
}
