package io.pgbaton.notifier.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.InhibitionRules;
import io.pgbaton.notifier.incident.InitialIncidentState;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.route.IncidentFacts.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SuppressionPolicyTest {

    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");
    private static final Silence MAINTENANCE = new Silence(
            "s1",
            new Silence.Scope(new Glob("ord*"), Glob.ANY, false),
            NOON.minusSeconds(60),
            NOON.plusSeconds(3600),
            new Silence.Origin("alice", "new disks"));

    private static Notice notice(EventKind kind, IncidentTransition turn) {
        ClusterEvent event = Events.of(kind, "orders", "");
        return Notice.of(event).withTransition(turn, "inc_1");
    }

    private static Incident incident(Notice notice, String id, Incident.Status status) {
        Incident.Timeline timeline = new Incident.Timeline(
                NOON, null, 1, InitialIncidentState.of(notice.event(), Map.of()), new EventPosition(0, 1));
        return new Incident(id, notice.key(), status, timeline, notice.event());
    }

    private static NotificationVerdict evaluate(
            Notice notice, Incident.Status status, NotificationState state, List<Incident> open, Silence... silences) {
        IncidentFacts facts =
                new IncidentFacts(Optional.of(incident(notice, "inc_1", status)), open, state, List.of(silences));
        return new SuppressionPolicy(facts, NOON).of(notice);
    }

    private static NotificationVerdict evaluate(Notice notice, Incident.Status status, NotificationState state) {
        return evaluate(notice, status, state, List.of());
    }

    private static String reason(NotificationVerdict verdict) {
        return verdict instanceof NotificationVerdict.Suppress(String reason) ? reason : verdict.toString();
    }

    @Test
    void notifiesOngoingIncidentOnce() {
        assertThat(evaluate(
                        notice(EventKind.SERVER_DOWN, IncidentTransition.OPENS),
                        Incident.Status.OPEN,
                        NotificationState.MISSED))
                .isEqualTo(new NotificationVerdict.Send());
        assertThat(reason(evaluate(
                        notice(EventKind.STANDBY_FAILURE, IncidentTransition.UPDATES),
                        Incident.Status.OPEN,
                        NotificationState.NOTIFIED)))
                .isEqualTo("the receiver was already notified");
    }

    @Test
    void suppressesAlertAndResolutionOfShortIncident() {
        assertThat(reason(evaluate(
                        notice(EventKind.SERVER_DOWN, IncidentTransition.OPENS),
                        Incident.Status.RESOLVED,
                        NotificationState.MISSED)))
                .isEqualTo("the incident was resolved before the notification was due");
        assertThat(reason(evaluate(
                        notice(EventKind.SERVER_UP, IncidentTransition.RESOLVES),
                        Incident.Status.RESOLVED,
                        NotificationState.MISSED)))
                .isEqualTo("the receiver was not notified of the incident");
        assertThat(evaluate(
                        notice(EventKind.SERVER_UP, IncidentTransition.RESOLVES),
                        Incident.Status.RESOLVED,
                        NotificationState.NOT_SUBSCRIBED))
                .isEqualTo(new NotificationVerdict.Send());
    }

    @Test
    void alwaysNotifiesFailover() {
        assertThat(evaluate(
                        notice(EventKind.FAILOVER_STARTED, IncidentTransition.OPENS),
                        Incident.Status.RESOLVED,
                        NotificationState.MISSED))
                .isEqualTo(new NotificationVerdict.Send());
        assertThat(evaluate(
                        notice(EventKind.FAILOVER_REFUSED, IncidentTransition.UPDATES),
                        Incident.Status.OPEN,
                        NotificationState.NOTIFIED))
                .isEqualTo(new NotificationVerdict.Send());
        assertThat(evaluate(
                        notice(EventKind.FAILOVER_PROMOTE, IncidentTransition.RESOLVES),
                        Incident.Status.RESOLVED,
                        NotificationState.MISSED))
                .isEqualTo(new NotificationVerdict.Send());
    }

    @Test
    void suppressesResolutionOfReopenedIncident() {
        assertThat(reason(evaluate(
                        notice(EventKind.SERVER_UP, IncidentTransition.RESOLVES),
                        Incident.Status.OPEN,
                        NotificationState.NOTIFIED)))
                .isEqualTo("the incident reopened");
    }

    @Test
    void lostPrimaryInhibitsOtherIncidents() {
        Incident lost =
                incident(notice(EventKind.FAILOVER_STARTED, IncidentTransition.OPENS), "inc_2", Incident.Status.OPEN);
        Notice detached = notice(EventKind.CHILD_NODE_DISCONNECT, IncidentTransition.OPENS);

        assertThat(evaluate(detached, Incident.Status.OPEN, NotificationState.MISSED, List.of(lost)))
                .isEqualTo(new NotificationVerdict.Postpone(NOON.plusSeconds(30), "inhibited by orders/primary_lost"));
    }

    @Test
    void rebootedServerHasTimeToBecomeSynchronousAgain() {
        Notice down = notice(EventKind.STANDBY_FAILURE, IncidentTransition.OPENS);
        Incident.Timeline timeline = new Incident.Timeline(
                NOON, NOON, 1, InitialIncidentState.of(down.event(), Map.of()), new EventPosition(0, 1));
        List<Incident> back =
                List.of(new Incident("inc_2", down.key(), Incident.Status.RESOLVED, timeline, down.event()));
        Incident degraded = incident(
                notice(EventKind.SYNCHRONOUS_DEGRADED, IncidentTransition.OPENS), "inc_1", Incident.Status.OPEN);

        assertThat(InhibitionRules.findInhibitor(degraded, back, NOON.plusSeconds(10)))
                .isPresent();
        assertThat(InhibitionRules.findInhibitor(degraded, back, NOON.plusSeconds(30)))
                .isEmpty();
    }

    @Test
    void postponesSilencedIncidentAndDropsItOnceResolved() {
        Notice down = notice(EventKind.SERVER_DOWN, IncidentTransition.OPENS);
        Notice refused = notice(EventKind.REQUEST_REFUSED, IncidentTransition.PASSES);

        assertThat(evaluate(down, Incident.Status.OPEN, NotificationState.MISSED, List.of(), MAINTENANCE))
                .isInstanceOf(NotificationVerdict.Postpone.class);
        assertThat(reason(evaluate(down, Incident.Status.RESOLVED, NotificationState.MISSED, List.of(), MAINTENANCE)))
                .isEqualTo("silenced by alice until 2026-11-23T13:00:00Z: new disks");
        assertThat(new SuppressionPolicy(
                                new IncidentFacts(
                                        Optional.empty(),
                                        List.of(),
                                        NotificationState.NOT_SUBSCRIBED,
                                        List.of(MAINTENANCE)),
                                NOON)
                        .of(refused))
                .isInstanceOf(NotificationVerdict.Suppress.class);
        assertThat(evaluate(
                        notice(EventKind.SERVER_UP, IncidentTransition.RESOLVES),
                        Incident.Status.RESOLVED,
                        NotificationState.NOTIFIED,
                        List.of(),
                        MAINTENANCE))
                .as("a notified receiver gets the resolution")
                .isEqualTo(new NotificationVerdict.Send());
    }

    @Test
    void requestSilencesSideEffectsButNotResults() {
        Silence requestSilence =
                Silence.during(new RequestId("r-1"), new ClusterId("orders"), NOON, NOON.plusSeconds(60));

        assertThat(requestSilence.covers(notice(EventKind.NODE_FENCED, IncidentTransition.OPENS), NOON))
                .isTrue();
        assertThat(requestSilence.covers(notice(EventKind.FAILOVER_STARTED, IncidentTransition.OPENS), NOON))
                .isFalse();
        assertThat(requestSilence.covers(notice(EventKind.REQUEST_FAILED, IncidentTransition.PASSES), NOON))
                .isFalse();
        assertThat(requestSilence.covers(notice(EventKind.NODE_FENCED, IncidentTransition.OPENS), NOON.plusSeconds(60)))
                .isFalse();
    }

    @Test
    void escalatesOnlyUnacknowledgedOpenIncident() {
        Notice escalates = notice(EventKind.FAILOVER_STARTED, IncidentTransition.ESCALATES);

        assertThat(evaluate(escalates, Incident.Status.OPEN, NotificationState.SPARED))
                .isEqualTo(new NotificationVerdict.Send());
        assertThat(evaluate(escalates, Incident.Status.ACKNOWLEDGED, NotificationState.SPARED))
                .isInstanceOf(NotificationVerdict.Suppress.class);
        assertThat(evaluate(escalates, Incident.Status.RESOLVED, NotificationState.SPARED))
                .isInstanceOf(NotificationVerdict.Suppress.class);
        assertThat(reason(evaluate(
                        notice(EventKind.FAILOVER_PROMOTE, IncidentTransition.RESOLVES),
                        Incident.Status.RESOLVED,
                        NotificationState.SPARED)))
                .isEqualTo("the incident was not escalated");
    }

    @Test
    void keepsEscalationOfFlappingIncident() {
        Notice escalates = notice(EventKind.SERVER_DOWN, IncidentTransition.ESCALATES);
        Incident.Timeline timeline = new Incident.Timeline(
                NOON.minusSeconds(900),
                NOON,
                2,
                InitialIncidentState.of(escalates.event(), Map.of()),
                new EventPosition(0, 1));
        IncidentFacts resolved = new IncidentFacts(
                Optional.of(
                        new Incident("inc_1", escalates.key(), Incident.Status.RESOLVED, timeline, escalates.event())),
                List.of(),
                NotificationState.SPARED,
                List.of());

        assertThat(new SuppressionPolicy(resolved, NOON.plusSeconds(10)).of(escalates))
                .isInstanceOf(NotificationVerdict.Postpone.class);
        assertThat(new SuppressionPolicy(resolved, NOON.plusSeconds(600)).of(escalates))
                .isInstanceOf(NotificationVerdict.Suppress.class);
    }

    @Test
    void postponesEscalationOfInhibitedIncident() {
        Incident lost =
                incident(notice(EventKind.FAILOVER_STARTED, IncidentTransition.OPENS), "inc_2", Incident.Status.OPEN);
        Notice escalates = notice(EventKind.SERVER_DOWN, IncidentTransition.ESCALATES);

        assertThat(evaluate(escalates, Incident.Status.OPEN, NotificationState.SPARED, List.of(lost)))
                .isInstanceOf(NotificationVerdict.Postpone.class);
    }

    /// The first notification can be delayed by active hours, a silence or inhibition.
    @Test
    void escalationDelayStartsAtFirstNotification() {
        Duration after = Duration.ofMinutes(15);

        assertThat(Escalation.due(NOON.minus(after), after, NOON)).isEqualTo(new NotificationVerdict.Send());
        assertThat(Escalation.due(NOON, after, NOON))
                .isEqualTo(new NotificationVerdict.Postpone(NOON.plus(after), "the escalation delay has not elapsed"));
        assertThat(Escalation.due(Instant.MAX, after, NOON))
                .as("no receiver was notified yet")
                .isEqualTo(
                        new NotificationVerdict.Postpone(NOON.plusSeconds(30), "the escalation delay has not elapsed"));
    }
}
