package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests incidents that are resolved without their usual resolving event.
@Tag("notifier")
class ImpliedResolutionsTest extends ClusterFixtureTestBase {

    @Test
    void unregisteringNodeResolvesItsIncidents() {
        cluster.subscribe("pagerduty", Severity.WARNING);
        cluster.detachStandby(3);
        cluster.emit(cluster.event(EventKind.SERVER_DEGRADED, 3, "test details", Map.of("reason", "DISK_FULL")));
        cluster.emit(EventKind.STANDBY_FAILURE, 3);
        cluster.emit(EventKind.STANDBY_FAILURE, 2);
        cluster.sent.clear();

        cluster.emit(EventKind.STANDBY_UNREGISTER, 3);

        assertThat(cluster.sentSummaries())
                .containsExactlyInAnyOrder(
                        "resolves standby_detached/n3", "resolves server_degraded/3/DISK_FULL", "resolves node_down/3");
        assertThat(cluster.planLastEvent())
                .as("read again")
                .extracting(QueuedDelivery::id)
                .containsExactlyInAnyOrderElementsOf(
                        cluster.sent.stream().map(Delivery::id).toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"STANDBY_FOLLOW", "FAILOVER_FOLLOW", "NODE_REJOIN", "STANDBY_PROMOTE"})
    void changingUpstreamResolvesDetachedIncident(EventKind kind) {
        cluster.subscribe("pagerduty", Severity.WARNING);
        cluster.detachStandby(2);
        cluster.detachStandby(3);
        cluster.sent.clear();

        cluster.emit(cluster.event(kind, 2, new ClusterEvent.Outcome(false, Severity.NOTICE, "failed", Map.of())));
        cluster.emit(kind, 3);

        assertThat(cluster.sentSummaries()).containsExactly("resolves standby_detached/n3");
    }

    @Test
    void removingClusterResolvesAllItsIncidents() {
        cluster.subscribe("pagerduty", Severity.WARNING);
        cluster.detachStandby(3);
        cluster.emit(cluster.event(EventKind.FINDING_OPENED, 2, "test details", Map.of("finding", "disk_filling")));
        cluster.emit(EventKind.STANDBY_FAILURE, 2);
        cluster.emit(EventKind.FAILOVER_REFUSED, 1);
        cluster.sent.clear();

        cluster.emit(EventKind.CLUSTER_REMOVED, 1);

        assertThat(cluster.sentSummaries())
                .containsExactlyInAnyOrder(
                        "resolves standby_detached/n3",
                        "resolves finding/disk_filling/2",
                        "resolves node_down/2",
                        "resolves primary_lost");
        assertThat(cluster.planLastEvent())
                .as("read again")
                .extracting(QueuedDelivery::id)
                .containsExactlyInAnyOrderElementsOf(
                        cluster.sent.stream().map(Delivery::id).toList());
    }

    @Test
    void registeringPrimaryResolvesIncidentsOfLostNodes() {
        cluster.subscribe("pagerduty", Severity.WARNING);
        cluster.emit(cluster.event(EventKind.SERVER_DEGRADED, 3, "test details", Map.of("reason", "DISK_FULL")));
        cluster.emit(EventKind.SERVER_DOWN, 1);
        cluster.emit(EventKind.FAILOVER_REFUSED, 1);
        cluster.sent.clear();

        cluster.emit(EventKind.PRIMARY_REGISTER, 2);

        assertThat(cluster.sentSummaries()).containsExactlyInAnyOrder("resolves primary_lost", "resolves node_down/1");
    }

    @Test
    void webhookReceivesOnlyRealEvents() {
        cluster.subscribe("webhook", Severity.INFO);

        cluster.emit(EventKind.STANDBY_FAILURE, 3);
        cluster.emit(EventKind.STANDBY_UNREGISTER, 3);

        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/3", "passes standby_unregister/3");
    }
}
