package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ToldTogetherTest {

    private static final Target MAIL = Target.mail("dba@example.com");

    /// Returns a delivery as it is replayed from the delivery log, without an incident ID.
    private static Delivery again(EventKind kind, Turn turn) {
        return Delivery.of(Notice.of(Events.of(kind, "orders", "test details")).as(turn, ""), "all", MAIL);
    }

    @Test
    void replayedResolutionDoesNotSuppressOtherEvents() {
        ToldTogether together = new ToldTogether();
        together.add(List.of(again(EventKind.FAILOVER_PROMOTE, Turn.RESOLVES)));

        assertThat(together.isOver(Notice.of(Events.of(EventKind.DELIVERY_EXHAUSTED, "orders", "delivery failed"))))
                .isFalse();
    }

    @Test
    void replayedAlertDoesNotOpenGroupedAlert() {
        List<Delivery> opens = List.of(again(EventKind.FAILOVER_STARTED, Turn.OPENS));

        assertThat(ToldTogether.standing(opens)).isEmpty();
        assertThat(ToldTogether.turn(Set.of(), opens)).isEqualTo(Turn.PASSES);
    }
}
