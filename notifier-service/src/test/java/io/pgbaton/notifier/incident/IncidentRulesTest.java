package io.pgbaton.notifier.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IncidentRulesTest {

    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");

    private final IncidentRules rules = new IncidentRules(Duration.ofSeconds(10), Duration.ofMinutes(1));
    private Optional<Incident> known = Optional.empty();
    private long offset;

    private Notice happens(EventKind kind, int second) {
        return happens(Events.of(kind, "orders", ""), ++offset, second);
    }

    private Notice happens(ClusterEvent event, long at, int second) {
        IncidentRules.Step step =
                rules.apply(Notice.of(event), known, new EventPosition(3, at), NOON.plusSeconds(second));
        known = step.incident().or(() -> known);
        return step.notice();
    }

    @Test
    void relatedEventsShareIncidentId() {
        Notice down = happens(EventKind.SERVER_DOWN, 0);
        Notice also = happens(EventKind.STANDBY_FAILURE, 5);
        Notice taken = happens(ofIncident(down), ++offset, 10);
        Notice up = happens(EventKind.SERVER_UP, 20);

        assertThat(down.turn()).isEqualTo(Turn.OPENS);
        assertThat(also.turn()).isEqualTo(Turn.UPDATES);
        assertThat(taken.turn()).isEqualTo(Turn.ACKNOWLEDGES);
        assertThat(up.turn()).isEqualTo(Turn.RESOLVES);
        assertThat(down.incident())
                .matches("inc_[0-9a-f]{32}")
                .isEqualTo(also.incident())
                .isEqualTo(taken.incident())
                .isEqualTo(up.incident());
    }

    @Test
    void resolutionInheritsLabelsOfOpeningEvent() {
        Map<String, String> payments = Map.of("team", "payments");
        happens(Events.of(EventKind.SERVER_DOWN, "orders", "").labelled(payments), ++offset, 0);

        assertThat(happens(EventKind.SERVER_UP, 20).event().labels()).isEqualTo(payments);
        assertThat(happens(EventKind.SERVER_DOWN, 500).event().labels()).isEmpty();
    }

    @Test
    void ignoresSecondAcknowledgement() {
        Notice down = happens(EventKind.SERVER_DOWN, 0);

        assertThat(happens(ofIncident(down), ++offset, 10).turn()).isEqualTo(Turn.ACKNOWLEDGES);
        assertThat(happens(ofIncident(down), ++offset, 11).turn()).isEqualTo(Turn.PASSES);
    }

    private static ClusterEvent ofIncident(Notice notice) {
        ClusterEvent event = Events.of(EventKind.INCIDENT_ACKNOWLEDGED, "orders", "acknowledged by alice");
        return new ClusterEvent(
                event.id(),
                event.at(),
                event.cluster(),
                event.subject(),
                new ClusterEvent.Outcome(
                        true, event.outcome().severity(), "", notice.key().facts()));
    }

    @Test
    void reopensIncidentWithinSettlePeriod() {
        Notice down = happens(EventKind.SERVER_DOWN, 0);
        happens(EventKind.SERVER_UP, 10);
        Notice again = happens(EventKind.SERVER_DOWN, 69);
        happens(EventKind.SERVER_UP, 70);
        Notice later = happens(EventKind.SERVER_DOWN, 130);

        assertThat(again.turn()).isEqualTo(Turn.UPDATES);
        assertThat(again.incident()).isEqualTo(down.incident());
        assertThat(later.turn()).isEqualTo(Turn.OPENS);
        assertThat(later.incident()).isNotEqualTo(down.incident());
    }

    @Test
    void opensNewIncidentForEachFailover() {
        Notice first = happens(EventKind.FAILOVER_STARTED, 0);
        happens(EventKind.FAILOVER_PROMOTE, 3);
        Notice second = happens(EventKind.FAILOVER_STARTED, 10);

        assertThat(second.turn()).isEqualTo(Turn.OPENS);
        assertThat(second.incident()).isNotEqualTo(first.incident());
    }

    @Test
    void treatsResolutionWithoutIncidentAsOneOffEvent() {
        assertThat(happens(EventKind.FAILOVER_PROMOTE, 0).turn()).isEqualTo(Turn.PASSES);
        assertThat(happens(EventKind.FAILOVER_ACKNOWLEDGED, 0).incident()).isEmpty();
        assertThat(known).isEmpty();
    }

    @Test
    void rereadingEventIsIdempotent() {
        ClusterEvent down = Events.of(EventKind.SERVER_DOWN, "orders", "");
        ClusterEvent up = Events.of(EventKind.SERVER_UP, "orders", "");
        Notice first = happens(down, 1, 0);
        Notice end = happens(up, 2, 5);
        Optional<Incident> before = known;

        assertThat(happens(down, 1, 500)).isEqualTo(first);
        assertThat(happens(up, 2, 500)).isEqualTo(end);
        assertThat(known).isEqualTo(before);
    }

    @Test
    void delaysOnlyNonUrgentIncidents() {
        assertThat(rules.delay(happens(EventKind.FAILOVER_STARTED, 0))).isZero();
        assertThat(rules.delay(happens(EventKind.FAILOVER_PROMOTE, 0))).isZero();
        known = Optional.empty();
        assertThat(rules.delay(happens(EventKind.SERVER_DOWN, 0))).isEqualTo(Duration.ofSeconds(10));
        assertThat(rules.delay(happens(EventKind.SERVER_UP, 0))).isEqualTo(Duration.ofMinutes(1));
        assertThat(rules.delay(happens(EventKind.STANDBY_FOLLOW, 0))).isZero();
    }
}
