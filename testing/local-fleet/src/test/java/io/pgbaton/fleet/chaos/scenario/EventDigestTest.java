package io.pgbaton.fleet.chaos.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the detection of repeated and of actionable events.
class EventDigestTest {

    private static final NodeId N2 = new NodeId(2);

    @Test
    void detectsRepeatedEventIgnoringNumbers() {
        EventDigest digest = new EventDigest(List.of(
                event(EventKind.SERVER_DEGRADED, "0/5000060 is missing"),
                event(EventKind.SERVER_DEGRADED, "0/7000128 is missing")));

        assertThat(digest.repeated()).containsExactly("server_degraded of node 2: # is missing (2 times)");
    }

    @Test
    void treatsEventsAboutDifferentStandbysAsDistinct() {
        EventDigest digest = new EventDigest(List.of(
                event(EventKind.CHILD_NODE_DISCONNECT, "standby n2 detached"),
                event(EventKind.CHILD_NODE_DISCONNECT, "standby n3 detached")));

        assertThat(digest.repeated()).isEmpty();
    }

    @Test
    void allowsRepeatAfterRecovery() {
        EventDigest digest = new EventDigest(List.of(
                event(EventKind.SERVER_DEGRADED, "it is full"),
                event(EventKind.SERVER_RESTORED, "it is not"),
                event(EventKind.SERVER_DEGRADED, "it is full")));

        assertThat(digest.repeated()).isEmpty();
    }

    @Test
    void detectsFlappingAsLoop() {
        List<ClusterEvent> loop = Stream.of(1, 2, 3, 4)
                .flatMap(_ ->
                        Stream.of(event(EventKind.SERVER_DOWN, "it is down"), event(EventKind.SERVER_UP, "it is up")))
                .toList();

        assertThat(new EventDigest(loop).repeated()).containsExactly("server_down of node 2: it is down (4 times)");
    }

    @Test
    void onlyWarningAboutNodeExplainsItsProblem() {
        assertThat(new EventDigest(List.of(event(EventKind.SERVER_UP, "it is up"))).explainsProblemOf(N2))
                .isFalse();
        assertThat(new EventDigest(List.of(event(EventKind.SERVER_DOWN, "it is down"))).explainsProblemOf(N2))
                .isTrue();
        assertThat(new EventDigest(List.of(event(EventKind.SERVER_DOWN, "it is down")))
                        .explainsProblemOf(new NodeId(3)))
                .isFalse();
    }

    @Test
    void recoveryClearsExplanation() {
        EventDigest digest = new EventDigest(
                List.of(event(EventKind.SERVER_DOWN, "it is down"), event(EventKind.STANDBY_FOLLOW, "it follows n1")));

        assertThat(digest.explainsProblemOf(N2)).isFalse();
    }

    @Test
    void disconnectEventDoesNotExplainProblem() {
        assertThat(new EventDigest(List.of(event(EventKind.CHILD_NODE_DISCONNECT, "standby n2 detached")))
                        .explainsProblemOf(N2))
                .isFalse();
    }

    @Test
    void detectsRepeatAcrossAnotherWarning() {
        EventDigest digest = new EventDigest(List.of(
                event(EventKind.SERVER_DEGRADED, "it is full"),
                event(EventKind.SERVER_DOWN, "it is down"),
                event(EventKind.SERVER_DEGRADED, "it is full")));

        assertThat(digest.repeated()).containsExactly("server_degraded of node 2: it is full (2 times)");
    }

    @Test
    void detectsRepeatedRecoveryEvent() {
        EventDigest digest = new EventDigest(
                List.of(event(EventKind.SERVER_UP, "it is up"), event(EventKind.SERVER_UP, "it is up")));

        assertThat(digest.repeated()).containsExactly("server_up of node 2: it is up (2 times)");
    }

    private static ClusterEvent event(EventKind kind, String details) {
        Severity severity = kind.severity();
        return new ClusterEvent(
                "an-id",
                Instant.EPOCH,
                new ClusterId("orders"),
                new ClusterEvent.Subject(kind.wireName(), N2, Term.NONE, null),
                new ClusterEvent.Outcome(true, severity, details, Map.of()));
    }
}
