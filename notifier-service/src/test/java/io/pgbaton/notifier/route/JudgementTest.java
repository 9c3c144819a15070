package io.pgbaton.notifier.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Outset;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.IncidentFacts.Hearing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JudgementTest {

    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");
    private static final Silence MAINTENANCE = new Silence(
            "s1",
            new Silence.Scope(new Glob("ord*"), Glob.ANY, false),
            NOON.minusSeconds(60),
            NOON.plusSeconds(3600),
            new Silence.Because("alice", "new disks"));

    private static Notice notice(EventKind kind, Turn turn) {
        ClusterEvent event = Events.of(kind, "orders", "");
        return Notice.of(event).as(turn, "inc_1");
    }

    private static Incident incident(Notice notice, String id, Incident.Status status) {
        Incident.Course course =
                new Incident.Course(NOON, null, 1, Outset.of(notice.event(), Map.of()), new EventPosition(0, 1));
        return new Incident(id, notice.key(), status, course, notice.event());
    }

    private static Verdict judged(
            Notice notice, Incident.Status status, Hearing hearing, List<Incident> open, Silence... silences) {
        IncidentFacts situation =
                new IncidentFacts(Optional.of(incident(notice, "inc_1", status)), open, hearing, List.of(silences));
        return new Judgement(situation, NOON).of(notice);
    }

    private static Verdict judged(Notice notice, Incident.Status status, Hearing hearing) {
        return judged(notice, status, hearing, List.of());
    }

    private static String why(Verdict verdict) {
        return verdict instanceof Verdict.Never(String why) ? why : verdict.toString();
    }

    @Test
    void notifiesOngoingIncidentOnce() {
        assertThat(judged(notice(EventKind.SERVER_DOWN, Turn.OPENS), Incident.Status.OPEN, Hearing.MISSED))
                .isEqualTo(new Verdict.Tell());
        assertThat(why(judged(notice(EventKind.STANDBY_FAILURE, Turn.UPDATES), Incident.Status.OPEN, Hearing.HEARD)))
                .isEqualTo("the receiver was already notified");
    }

    @Test
    void suppressesAlertAndResolutionOfShortIncident() {
        assertThat(why(judged(notice(EventKind.SERVER_DOWN, Turn.OPENS), Incident.Status.RESOLVED, Hearing.MISSED)))
                .isEqualTo("the incident was resolved before the notification was due");
        assertThat(why(judged(notice(EventKind.SERVER_UP, Turn.RESOLVES), Incident.Status.RESOLVED, Hearing.MISSED)))
                .isEqualTo("the receiver was not notified of the incident");
        assertThat(judged(notice(EventKind.SERVER_UP, Turn.RESOLVES), Incident.Status.RESOLVED, Hearing.NOT_ASKED))
                .isEqualTo(new Verdict.Tell());
    }

    @Test
    void alwaysNotifiesFailover() {
        assertThat(judged(notice(EventKind.FAILOVER_STARTED, Turn.OPENS), Incident.Status.RESOLVED, Hearing.MISSED))
                .isEqualTo(new Verdict.Tell());
        assertThat(judged(notice(EventKind.FAILOVER_REFUSED, Turn.UPDATES), Incident.Status.OPEN, Hearing.HEARD))
                .isEqualTo(new Verdict.Tell());
        assertThat(judged(notice(EventKind.FAILOVER_PROMOTE, Turn.RESOLVES), Incident.Status.RESOLVED, Hearing.MISSED))
                .isEqualTo(new Verdict.Tell());
    }

    @Test
    void suppressesResolutionOfReopenedIncident() {
        assertThat(why(judged(notice(EventKind.SERVER_UP, Turn.RESOLVES), Incident.Status.OPEN, Hearing.HEARD)))
                .isEqualTo("the incident reopened");
    }

    @Test
    void lostPrimaryInhibitsOtherIncidents() {
        Incident lost = incident(notice(EventKind.FAILOVER_STARTED, Turn.OPENS), "inc_2", Incident.Status.OPEN);
        Notice detached = notice(EventKind.CHILD_NODE_DISCONNECT, Turn.OPENS);

        assertThat(judged(detached, Incident.Status.OPEN, Hearing.MISSED, List.of(lost)))
                .isEqualTo(new Verdict.Later(NOON.plusSeconds(30), "inhibited by orders/primary_lost"));
    }

    @Test
    void postponesSilencedIncidentAndDropsItOnceResolved() {
        Notice down = notice(EventKind.SERVER_DOWN, Turn.OPENS);
        Notice refused = notice(EventKind.REQUEST_REFUSED, Turn.PASSES);

        assertThat(judged(down, Incident.Status.OPEN, Hearing.MISSED, List.of(), MAINTENANCE))
                .isInstanceOf(Verdict.Later.class);
        assertThat(why(judged(down, Incident.Status.RESOLVED, Hearing.MISSED, List.of(), MAINTENANCE)))
                .isEqualTo("silenced by alice until 2026-11-23T13:00:00Z: new disks");
        assertThat(new Judgement(
                                new IncidentFacts(Optional.empty(), List.of(), Hearing.NOT_ASKED, List.of(MAINTENANCE)),
                                NOON)
                        .of(refused))
                .isInstanceOf(Verdict.Never.class);
        assertThat(judged(
                        notice(EventKind.SERVER_UP, Turn.RESOLVES),
                        Incident.Status.RESOLVED,
                        Hearing.HEARD,
                        List.of(),
                        MAINTENANCE))
                .as("a notified receiver gets the resolution")
                .isEqualTo(new Verdict.Tell());
    }

    @Test
    void requestSilencesSideEffectsButNotResults() {
        Silence work = Silence.during(new RequestId("r-1"), new ClusterId("orders"), NOON, NOON.plusSeconds(60));

        assertThat(work.covers(notice(EventKind.NODE_FENCED, Turn.OPENS), NOON)).isTrue();
        assertThat(work.covers(notice(EventKind.FAILOVER_STARTED, Turn.OPENS), NOON))
                .isFalse();
        assertThat(work.covers(notice(EventKind.REQUEST_FAILED, Turn.PASSES), NOON))
                .isFalse();
        assertThat(work.covers(notice(EventKind.NODE_FENCED, Turn.OPENS), NOON.plusSeconds(60)))
                .isFalse();
    }

    @Test
    void escalatesOnlyUnacknowledgedOpenIncident() {
        Notice escalates = notice(EventKind.FAILOVER_STARTED, Turn.ESCALATES);

        assertThat(judged(escalates, Incident.Status.OPEN, Hearing.SPARED)).isEqualTo(new Verdict.Tell());
        assertThat(judged(escalates, Incident.Status.ACKNOWLEDGED, Hearing.SPARED))
                .isInstanceOf(Verdict.Never.class);
        assertThat(judged(escalates, Incident.Status.RESOLVED, Hearing.SPARED)).isInstanceOf(Verdict.Never.class);
        assertThat(why(judged(
                        notice(EventKind.FAILOVER_PROMOTE, Turn.RESOLVES), Incident.Status.RESOLVED, Hearing.SPARED)))
                .isEqualTo("the incident was not escalated");
    }

    @Test
    void keepsEscalationOfFlappingIncident() {
        Notice escalates = notice(EventKind.SERVER_DOWN, Turn.ESCALATES);
        Incident.Course course = new Incident.Course(
                NOON.minusSeconds(900), NOON, 2, Outset.of(escalates.event(), Map.of()), new EventPosition(0, 1));
        IncidentFacts over = new IncidentFacts(
                Optional.of(
                        new Incident("inc_1", escalates.key(), Incident.Status.RESOLVED, course, escalates.event())),
                List.of(),
                Hearing.SPARED,
                List.of());

        assertThat(new Judgement(over, NOON.plusSeconds(10)).of(escalates)).isInstanceOf(Verdict.Later.class);
        assertThat(new Judgement(over, NOON.plusSeconds(600)).of(escalates)).isInstanceOf(Verdict.Never.class);
    }

    @Test
    void postponesEscalationOfInhibitedIncident() {
        Incident lost = incident(notice(EventKind.FAILOVER_STARTED, Turn.OPENS), "inc_2", Incident.Status.OPEN);
        Notice escalates = notice(EventKind.SERVER_DOWN, Turn.ESCALATES);

        assertThat(judged(escalates, Incident.Status.OPEN, Hearing.SPARED, List.of(lost)))
                .isInstanceOf(Verdict.Later.class);
    }

    /// The first notification can be delayed by active hours, a silence or inhibition.
    @Test
    void escalationDelayStartsAtFirstNotification() {
        Duration after = Duration.ofMinutes(15);

        assertThat(Escalation.due(NOON.minus(after), after, NOON)).isEqualTo(new Verdict.Tell());
        assertThat(Escalation.due(NOON, after, NOON))
                .isEqualTo(new Verdict.Later(NOON.plus(after), "the escalation delay has not elapsed"));
        assertThat(Escalation.due(Instant.MAX, after, NOON))
                .as("no receiver was notified yet")
                .isEqualTo(new Verdict.Later(NOON.plusSeconds(30), "the escalation delay has not elapsed"));
    }
}
