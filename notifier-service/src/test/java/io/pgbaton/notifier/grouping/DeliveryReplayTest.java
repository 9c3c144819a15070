package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.deliverylog.ReplayFilter;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that a replay neither opens an alert that is never resolved nor resolves an active one.
@Tag("notifier")
class DeliveryReplayTest extends ClusterFixtureTestBase {

    private void emitAndFailDelivery(EventKind kind) {
        AttemptOutcome before = cluster.receiverOutcome;
        cluster.receiverOutcome = new AttemptOutcome.Refused("HTTP 400");
        cluster.emit(kind, 2);
        cluster.receiverOutcome = before;
    }

    private int replay() throws DeliveryLogException {
        int replayed = cluster.table.replay(new ReplayFilter("", "", cluster.name, Instant.EPOCH, false));
        cluster.deliverDue();
        return replayed;
    }

    @Test
    void replaysOpenIncidentAndResolvesItLater() throws DeliveryLogException {
        cluster.subscribe("pagerduty", Severity.WARNING);
        emitAndFailDelivery(EventKind.SERVER_DOWN);

        assertThat(replay()).isOne();
        cluster.emit(EventKind.SERVER_UP, 2);

        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/2", "resolves node_down/2");
    }

    @Test
    void doesNotReplayAlertOfResolvedIncident() throws DeliveryLogException {
        cluster.subscribe("pagerduty", Severity.WARNING);
        emitAndFailDelivery(EventKind.FAILOVER_STARTED);
        cluster.emit(EventKind.FAILOVER_PROMOTE, 2);

        assertThat(replay()).isZero();
        assertThat(cluster.sentSummaries()).containsExactly("resolves primary_lost");
    }

    @Test
    void replaysResolutionUnlessProblemRecurred() throws DeliveryLogException {
        cluster.subscribe("pagerduty", Severity.WARNING);
        cluster.emit(EventKind.SERVER_DOWN, 2);
        emitAndFailDelivery(EventKind.SERVER_UP);
        assertThat(replay()).isOne();
        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/2", "resolves node_down/2");

        cluster.emit(EventKind.FAILOVER_STARTED, 2);
        emitAndFailDelivery(EventKind.FAILOVER_PROMOTE);
        cluster.emit(EventKind.FAILOVER_STARTED, 2);
        assertThat(replay()).isZero();
    }

    @Test
    void replaysEmailRegardlessOfIncidentState() throws DeliveryLogException {
        cluster.subscribe("mail", Severity.WARNING);
        emitAndFailDelivery(EventKind.SERVER_DOWN);
        cluster.emit(EventKind.SERVER_UP, 2);

        assertThat(replay()).isOne();
        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/2");
    }
}
