package io.pgbaton.notifier.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.Events;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoticeTest {

    @ParameterizedTest
    @CsvSource({
        "FAILOVER_STARTED, OPENS, orders/primary_lost",
        "FAILOVER_HALTED, OPENS, orders/primary_lost",
        "FAILOVER_PROMOTE, RESOLVES, orders/primary_lost",
        "FAILOVER_ACKNOWLEDGED, ACKNOWLEDGES, orders/primary_lost",
        "SERVER_DOWN, OPENS, orders/node_down/2",
        "STANDBY_FAILURE, OPENS, orders/node_down/2",
        "NODE_REJOIN, RESOLVES, orders/node_down/2",
        "STANDBY_FOLLOW, PASSES, orders/standby_follow/2",
        "DELIVERY_EXHAUSTED, PASSES, orders/delivery_exhausted/2",
    })
    void mapsEventToIncidentKeyAndTransition(EventKind kind, IncidentTransition transition, String key) {
        Notice notice = Notice.of(Events.of(kind, "orders", ""));

        assertThat(notice.transition()).isEqualTo(transition);
        assertThat(notice.key().text()).isEqualTo(key);
    }

    @Test
    void identifiesStandbyByNameInEventDetails() {
        Notice detached = Notice.of(Events.of(EventKind.CHILD_NODE_DISCONNECT, "orders", "standby n3 detached"));
        Notice reattached = Notice.of(Events.of(EventKind.CHILD_NODE_RECONNECT, "orders", "standby n3 reconnected"));

        assertThat(detached.key().text()).isEqualTo("orders/standby_detached/n3");
        assertThat(reattached.key()).isEqualTo(detached.key());
    }

    @Test
    void keysDegradedServerByReasonAndSlot() {
        ClusterEvent event = Events.of(EventKind.SERVER_DEGRADED, "orders", "");
        ClusterEvent slot = new ClusterEvent(
                event.id(),
                event.at(),
                event.cluster(),
                event.subject(),
                new ClusterEvent.Outcome(true, Severity.WARNING, "", Map.of("reason", "SLOT_UNUSED", "slot", "old")));

        assertThat(Notice.of(slot).key().text()).isEqualTo("orders/server_degraded/2/SLOT_UNUSED/old");
    }

    @Test
    void limitsKeyLength() {
        assertThat(Events.all())
                .allSatisfy(event -> assertThat(Notice.of(event).key().text()).hasSizeLessThanOrEqualTo(250));
    }

    @Test
    void failedRejoinDoesNotResolveIncident() {
        assertThat(Notice.of(rejoin(true)).transition()).isEqualTo(IncidentTransition.RESOLVES);
        assertThat(Notice.of(rejoin(false)).transition()).isEqualTo(IncidentTransition.PASSES);
    }

    private static ClusterEvent rejoin(boolean successful) {
        return new ClusterEvent(
                "rejoin-1",
                Instant.EPOCH,
                new ClusterId("orders"),
                new ClusterEvent.Subject(EventKind.NODE_REJOIN.wireName(), new NodeId(2), Term.NONE, null),
                new ClusterEvent.Outcome(successful, Severity.NOTICE, "rejoin of n2", Map.of()));
    }
}
