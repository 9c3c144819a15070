package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests incidents that are resolved without their usual resolving event.
class EndingsTest extends OneClusterCase {

    @Test
    void unregisteringNodeResolvesItsIncidents() {
        cluster.subscribed("pagerduty", Severity.WARNING);
        cluster.detaches(3);
        cluster.happens(cluster.event(EventKind.SERVER_DEGRADED, 3, "test details", Map.of("reason", "DISK_FULL")));
        cluster.happens(EventKind.STANDBY_FAILURE, 3);
        cluster.happens(EventKind.STANDBY_FAILURE, 2);
        cluster.told.clear();

        cluster.happens(EventKind.STANDBY_UNREGISTER, 3);

        assertThat(cluster.heard())
                .containsExactlyInAnyOrder(
                        "resolves standby_detached/n3", "resolves server_degraded/3/DISK_FULL", "resolves node_down/3");
        assertThat(cluster.readAgain())
                .as("read again")
                .extracting(QueuedDelivery::id)
                .containsExactlyInAnyOrderElementsOf(
                        cluster.told.stream().map(Delivery::id).toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"STANDBY_FOLLOW", "FAILOVER_FOLLOW", "NODE_REJOIN", "STANDBY_PROMOTE"})
    void changingUpstreamResolvesDetachedIncident(EventKind kind) {
        cluster.subscribed("pagerduty", Severity.WARNING);
        cluster.detaches(2);
        cluster.detaches(3);
        cluster.told.clear();

        cluster.happens(cluster.event(kind, 2, new ClusterEvent.Outcome(false, Severity.NOTICE, "failed", Map.of())));
        cluster.happens(kind, 3);

        assertThat(cluster.heard()).containsExactly("resolves standby_detached/n3");
    }

    @Test
    void webhookReceivesOnlyRealEvents() {
        cluster.subscribed("webhook", Severity.INFO);

        cluster.happens(EventKind.STANDBY_FAILURE, 3);
        cluster.happens(EventKind.STANDBY_UNREGISTER, 3);

        assertThat(cluster.heard()).containsExactly("opens node_down/3", "passes standby_unregister/3");
    }
}
