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

    private static final Events.Content CONTENT = Events.Content.succeeded("Primary in term 2", Map.of("millis", "40"));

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

        assertThat(EventSender.dataWithTrace(EventKind.STANDBY_PROMOTE, CONTENT, view(trace)))
                .containsEntry(Traceparent.NAME, trace.toString())
                .containsEntry("millis", "40");
        assertThat(EventSender.dataWithTrace(EventKind.AGENT_START, CONTENT, view(trace)))
                .isEqualTo(CONTENT.data());
        assertThat(EventSender.dataWithTrace(
                        EventKind.STANDBY_PROMOTE, CONTENT, ClusterView.empty(new ClusterId("orders"))))
                .isEqualTo(CONTENT.data());
    }
}
