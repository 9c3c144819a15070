package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that only the consequences of another incident or of a request are inhibited.
@Tag("notifier")
class InhibitionTest extends ClusterFixtureTestBase {

    @Test
    void nodeDownInhibitsOnlyItsOwnDetachedAlert() {
        cluster.subscribe("pagerduty", Severity.WARNING);

        cluster.emit(EventKind.SERVER_DOWN, 3);
        cluster.detachStandby(3);
        cluster.detachStandby(2);

        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/3", "opens standby_detached/n2");
    }

    @Test
    void upstreamDownInhibitsDetachedAlertsOfItsStandbys() {
        cluster.subscribe("pagerduty", Severity.WARNING);

        cluster.emit(EventKind.SERVER_DOWN, 1);
        cluster.detachStandby(2);

        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/1");
    }

    @Test
    void suppressesSideEffectsOfPlannedSwitchover(PostgresServer postgres) {
        cluster.subscribe("mail", Severity.WARNING);

        emitForRequest(EventKind.REQUEST_ACCEPTED);
        cluster.emit(EventKind.NODE_FENCED, 2);
        cluster.detachStandby(3);
        emitForRequest(EventKind.STANDBY_SWITCHOVER);
        cluster.advance(Duration.ofSeconds(2));
        cluster.emit(cluster.event(
                EventKind.CHILD_NODE_RECONNECT, 1, "standby n3 attached again", Map.of("standby_node", "3")));
        cluster.emit(EventKind.NODE_REJOIN, 2);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(cluster.sent).isEmpty();
        assertThat(postgres.query("SELECT count(*) FROM notifier.deliveries WHERE state = 'withheld'"))
                .isEqualTo("4");
    }

    private void emitForRequest(EventKind kind) {
        ClusterEvent event = Events.of(kind, cluster.name, "test details");
        ClusterEvent.Subject subject =
                new ClusterEvent.Subject(kind.wireName(), new NodeId(2), new Term(5), new RequestId("r-1"));
        cluster.emit(new ClusterEvent(event.id(), cluster.now, event.cluster(), subject, event.outcome()));
    }
}
