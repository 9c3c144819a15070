package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupedResolutionsTest {

    private static final ReceiverId MAIL = ReceiverId.mail("dba@example.com");

    /// Returns a delivery as it is replayed from the delivery log, without an incident ID.
    private static Delivery replayed(EventKind kind, IncidentTransition transition) {
        return Delivery.of(
                Notice.of(Events.of(kind, "orders", "test details")).withTransition(transition, ""), "all", MAIL);
    }

    @Test
    void replayedResolutionDoesNotSuppressOtherEvents() {
        GroupedResolutions resolutions = new GroupedResolutions();
        resolutions.add(List.of(replayed(EventKind.FAILOVER_PROMOTE, IncidentTransition.RESOLVES)));

        assertThat(resolutions.isResolved(
                        Notice.of(Events.of(EventKind.DELIVERY_EXHAUSTED, "orders", "delivery failed"))))
                .isFalse();
    }

    @Test
    void replayedAlertDoesNotOpenGroupedAlert() {
        List<Delivery> opens = List.of(replayed(EventKind.FAILOVER_STARTED, IncidentTransition.OPENS));

        assertThat(GroupedResolutions.openByIncident(opens)).isEmpty();
        assertThat(GroupedResolutions.transition(Set.of(), opens)).isEqualTo(IncidentTransition.PASSES);
    }
}
