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

    private Notice apply(EventKind kind, int second) {
        return apply(Events.of(kind, "orders", ""), ++offset, second);
    }

    private Notice apply(ClusterEvent event, long at, int second) {
        IncidentRules.Step step =
                rules.apply(Notice.of(event), known, new EventPosition(3, at), NOON.plusSeconds(second));
        known = step.incident().or(() -> known);
        return step.notice();
    }

    @Test
    void relatedEventsShareIncidentId() {
        Notice down = apply(EventKind.SERVER_DOWN, 0);
        Notice also = apply(EventKind.STANDBY_FAILURE, 5);
        Notice acknowledged = apply(acknowledgementOf(down), ++offset, 10);
        Notice up = apply(EventKind.SERVER_UP, 20);

        assertThat(down.transition()).isEqualTo(IncidentTransition.OPENS);
        assertThat(also.transition()).isEqualTo(IncidentTransition.UPDATES);
        assertThat(acknowledged.transition()).isEqualTo(IncidentTransition.ACKNOWLEDGES);
        assertThat(up.transition()).isEqualTo(IncidentTransition.RESOLVES);
        assertThat(down.incident())
                .matches("inc_[0-9a-f]{32}")
                .isEqualTo(also.incident())
                .isEqualTo(acknowledged.incident())
                .isEqualTo(up.incident());
    }

    @Test
    void resolutionInheritsLabelsOfOpeningEvent() {
        Map<String, String> payments = Map.of("team", "payments");
        apply(Events.of(EventKind.SERVER_DOWN, "orders", "").labelled(payments), ++offset, 0);

        assertThat(apply(EventKind.SERVER_UP, 20).event().labels()).isEqualTo(payments);
        assertThat(apply(EventKind.SERVER_DOWN, 500).event().labels()).isEmpty();
    }

    @Test
    void waitsForAHostThatWasShutDownCleanly() {
        ClusterEvent failure = Events.of(EventKind.STANDBY_FAILURE, "orders", "");
        ClusterEvent shutdown = new ClusterEvent(
                failure.id(),
                failure.at(),
                failure.cluster(),
                failure.subject(),
                new ClusterEvent.Outcome(false, failure.outcome().severity(), "", Map.of("reason", "NODE_STOPPING")));

        assertThat(rules.delay(Notice.of(failure))).hasSeconds(10);
        assertThat(rules.delay(Notice.of(shutdown))).hasSeconds(610);
    }

    @Test
    void detachedStandbyWaitsForTheReportOfItsLostHost() {
        Notice detached = Notice.of(Events.of(EventKind.CHILD_NODE_DISCONNECT, "orders", "standby n3 disconnected"));

        assertThat(rules.delay(detached)).hasSeconds(30);
    }

    @Test
    void ignoresSecondAcknowledgement() {
        Notice down = apply(EventKind.SERVER_DOWN, 0);

        assertThat(apply(acknowledgementOf(down), ++offset, 10).transition())
                .isEqualTo(IncidentTransition.ACKNOWLEDGES);
        assertThat(apply(acknowledgementOf(down), ++offset, 11).transition()).isEqualTo(IncidentTransition.PASSES);
    }

    private static ClusterEvent acknowledgementOf(Notice notice) {
        ClusterEvent event = Events.of(EventKind.INCIDENT_ACKNOWLEDGED, "orders", "acknowledged by alice");
        return new ClusterEvent(
                event.id(),
                event.at(),
                event.cluster(),
                event.subject(),
                new ClusterEvent.Outcome(
                        true, event.outcome().severity(), "", notice.key().toEventData()));
    }

    @Test
    void reopensIncidentWithinSettlePeriod() {
        Notice down = apply(EventKind.SERVER_DOWN, 0);
        apply(EventKind.SERVER_UP, 10);
        Notice again = apply(EventKind.SERVER_DOWN, 69);
        apply(EventKind.SERVER_UP, 70);
        Notice later = apply(EventKind.SERVER_DOWN, 130);

        assertThat(again.transition()).isEqualTo(IncidentTransition.UPDATES);
        assertThat(again.incident()).isEqualTo(down.incident());
        assertThat(later.transition()).isEqualTo(IncidentTransition.OPENS);
        assertThat(later.incident()).isNotEqualTo(down.incident());
    }

    @Test
    void opensNewIncidentForEachFailover() {
        Notice first = apply(EventKind.FAILOVER_STARTED, 0);
        apply(EventKind.FAILOVER_PROMOTE, 3);
        Notice second = apply(EventKind.FAILOVER_STARTED, 10);

        assertThat(second.transition()).isEqualTo(IncidentTransition.OPENS);
        assertThat(second.incident()).isNotEqualTo(first.incident());
    }

    @Test
    void treatsResolutionWithoutIncidentAsOneOffEvent() {
        assertThat(apply(EventKind.FAILOVER_PROMOTE, 0).transition()).isEqualTo(IncidentTransition.PASSES);
        assertThat(apply(EventKind.FAILOVER_ACKNOWLEDGED, 0).incident()).isEmpty();
        assertThat(known).isEmpty();
    }

    @Test
    void rereadingEventIsIdempotent() {
        ClusterEvent down = Events.of(EventKind.SERVER_DOWN, "orders", "");
        ClusterEvent up = Events.of(EventKind.SERVER_UP, "orders", "");
        Notice first = apply(down, 1, 0);
        Notice end = apply(up, 2, 5);
        Optional<Incident> before = known;

        assertThat(apply(down, 1, 500)).isEqualTo(first);
        assertThat(apply(up, 2, 500)).isEqualTo(end);
        assertThat(known).isEqualTo(before);
    }

    @Test
    void delaysOnlyNonUrgentIncidents() {
        assertThat(rules.delay(apply(EventKind.FAILOVER_STARTED, 0))).isZero();
        assertThat(rules.delay(apply(EventKind.FAILOVER_PROMOTE, 0))).isZero();
        known = Optional.empty();
        assertThat(rules.delay(apply(EventKind.SERVER_DOWN, 0))).isEqualTo(Duration.ofSeconds(10));
        assertThat(rules.delay(apply(EventKind.SERVER_UP, 0))).isEqualTo(Duration.ofMinutes(1));
        assertThat(rules.delay(apply(EventKind.STANDBY_FOLLOW, 0))).isZero();
    }
}
