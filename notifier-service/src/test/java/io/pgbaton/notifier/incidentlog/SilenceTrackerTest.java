package io.pgbaton.notifier.incidentlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import io.pgbaton.notifier.route.Silence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class SilenceTrackerTest {

    @Test
    void nodeResultEndsSilenceOfItsCluster() {
        Database unused = new Database(new PGSimpleDataSource());
        SilenceTracker tracker = new SilenceTracker(
                new SilenceTable(unused),
                new BufferedDeliveryLog(new DeliveryLog(unused, "test"), new DisabledReceivers(unused), () -> {}));
        for (String cluster : List.of("orders", "billing")) {
            ClusterEvent event = Events.of(EventKind.REQUEST_ACCEPTED, cluster, "clone");
            tracker.read(
                    new ClusterEvent(
                            event.id(),
                            event.at(),
                            event.cluster(),
                            new ClusterEvent.Subject(
                                    event.subject().kind(), null, Term.NONE, new RequestId("clone-" + cluster)),
                            event.outcome()),
                    Events.AT);
        }

        tracker.read(Events.of(EventKind.STANDBY_CLONE, "orders", "cloned"), Events.AT);

        assertThat(tracker.active())
                .filteredOn(silence -> !silence.isExpired(Events.AT.plusSeconds(31)))
                .extracting(Silence::id)
                .containsExactly("request_clone-billing");
    }
}
