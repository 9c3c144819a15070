package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DecisionExplanationTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration LATER = Duration.ofSeconds(30);

    private static Explanation explanation(World world) {
        ClusterEvent event = world.last(EventKind.DECISION_EXPLAINED);
        assertThat(event.subject().request())
                .as("an explanation is not the response to a request")
                .isNull();
        String json = event.outcome().data().getOrDefault(Explanation.IN_EVENT, "");
        return JsonCodec.read(json.getBytes(StandardCharsets.UTF_8), Explanation.class)
                        instanceof JsonCodec.Known<Explanation>(Explanation known)
                ? known
                : fail(json);
    }

    private static void crash(World world) {
        world.get(1).crash();
        world.read(world.get(1).beat());
    }

    private static List<String> candidateReasons(Explanation explanation) {
        return explanation.candidates().stream()
                .map(one -> one.name() + (one.chosen() ? "*" : "") + ": " + one.why())
                .toList();
    }

    @Test
    void explainsCompletedFailoverWithItsEvidence() {
        World world = World.ofNodes(3);
        world.get(1).lsn += 100;
        world.run(SOON);
        crash(world);
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();

        Explanation explanation = explanation(world);
        assertThat(explanation.decided())
                .isEqualTo(new Explanation.Decided(
                        Explanation.Kind.FAILOVER,
                        Reason.PRIMARY_RELEASED,
                        Reason.FURTHEST_LSN,
                        new Explanation.Change(world.view().term(), new NodeId(1), new NodeId(2), 100L),
                        explanation.decided().summary()));
        assertThat(explanation.decided().summary()).contains("n2 is primary under term 2, after n1 was lost");
        assertThat(explanation.evidence())
                .extracting(one -> one.name() + ": " + one.says())
                .containsExactly(
                        "n1: server is crashed at 0/3000064, fenced up to term 1",
                        "n2: standby, streaming from n1 at 0/3000000, promised term 2 at 0/3000000",
                        "n3: standby, streaming from n1 at 0/3000000, promised term 2 at 0/3000000");
        assertThat(explanation.evidence())
                .extracting(Explanation.Observation::ageMillis)
                .allMatch(age -> age != null && age < 1000);
        assertThat(candidateReasons(explanation))
                .containsExactly(
                        "n2*: no other candidate has more WAL than the node (tied with n3)",
                        "n3: has a higher node ID",
                        "n1: is the primary that was lost");
        assertThat(explanation.phases()).containsOnlyKeys("detected", "frozen", "answered", "decided", "promoted");
        assertThat(world.count(EventKind.DECISION_EXPLAINED)).isEqualTo(1);
    }

    @Test
    void reportsSlowestResponseAndItsLongestStep() {
        World world = World.ofNodes(3);
        world.get(3).ignoresCommands = true;
        crash(world);
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Freezing, SOON))
                .isTrue();
        world.run(Duration.ofMillis(100));
        FreezeAnswer.Position end =
                new FreezeAnswer.Position(new Timeline(1), new Lsn(world.get(3).lsn), new Lsn(world.get(3).lsn));
        FreezeAnswer answer = FreezeAnswer.promised(world.cluster, new NodeId(3), new Term(2), end);
        world.read(answer.after(List.of(
                new FreezeAnswer.Took("promise", 4),
                new FreezeAnswer.Took("receiver", 81),
                new FreezeAnswer.Took("of a newer agent", 1))));
        // the immediate response to a repeated request is not the one that delayed the election
        world.read(answer.after(List.of(new FreezeAnswer.Took("promise", 1))));
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();

        Explanation explanation = explanation(world);
        long frozen = explanation.phases().getOrDefault("frozen", -1L);
        assertThat(explanation.answers()).extracting(Explanation.Answer::name).containsExactly("n2", "n3");
        Explanation.Answer last = explanation.answers().getLast();
        assertThat(last.readMillis()).isEqualTo(frozen + 100);
        assertThat(last.steps()).isEqualTo(Map.of("promise", 4L, "receiver", 81L, "bus", 15L));
        assertThat(explanation.answers().getFirst().steps())
                .as("an older agent reports no steps")
                .isEmpty();
        assertThat(explanation.waitedFor()).isEqualTo("n3, 100 ms, of which 81 ms: stopping its WAL receiver");
    }

    @Test
    void reportsNodeThatDidNotRespond() {
        World world = World.ofNodes(3);
        world.get(3).ignoresCommands = true;
        crash(world);
        assertThat(world.runUntil(() -> world.isSteady(2), LATER)).isTrue();

        assertThat(explanation(world).waitedFor()).isEqualTo("n3 (no promise before the election timeout)");
    }

    @Test
    void explainsFailoverThatAnotherInstanceStarted() {
        World world = World.ofNodes(3);
        world.get(2).promotes = false;
        crash(world);
        world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON);
        world.restartService();
        world.get(2).promotes = true;
        assertThat(world.runUntil(() -> world.isSteady(2), LATER)).isTrue();

        Explanation explanation = explanation(world);
        assertThat(explanation.decided().kind()).isEqualTo(Explanation.Kind.FAILOVER);
        assertThat(explanation.decided().change().chosen()).isEqualTo(new NodeId(2));
        assertThat(explanation.candidates()).isEmpty();
    }

    @Test
    void explainsSwitchover() {
        World world = World.ofNodes(3);
        world.submit(new Request.Switchover(new NodeId(3)));
        assertThat(world.runUntil(() -> world.isSteady(3), LATER)).isTrue();

        Explanation explanation = explanation(world);
        assertThat(explanation.decided().kind()).isEqualTo(Explanation.Kind.SWITCHOVER);
        assertThat(explanation.decided().cause()).isEqualTo(Reason.SWITCHOVER_REQUESTED);
        assertThat(candidateReasons(explanation))
                .contains("n3*: an operator selected the node", "n2: was not the requested node");
    }

    @Test
    void explainsPrimaryThatRecovered() {
        World world = World.ofNodes(3);
        world.get(2).reachesPrimary = true;
        world.get(3).reachesPrimary = true;
        world.get(1).silent = true;
        world.runUntil(() -> world.phase() instanceof Phase.Freezing, LATER);
        world.run(SOON);
        world.get(1).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(1), LATER)).isTrue();

        Explanation explanation = explanation(world);
        assertThat(explanation.decided().kind()).isEqualTo(Explanation.Kind.REAFFIRMED);
        assertThat(explanation.decided().reason()).isEqualTo(Reason.PRIMARY_CAME_BACK);
        assertThat(candidateReasons(explanation))
                .contains("n2: is still in contact with the primary and did not promise");
        assertThat(explanation.evidence().get(1).says()).contains("still in contact with the primary (");
        assertThat(explanation.waitedFor()).isNull();
    }

    @Test
    void explainsWitnessResponseAsPromise() {
        World world = World.ofNodes(3);
        world.get(3).ignoresCommands = true;
        crash(world);
        world.runUntil(() -> world.phase() instanceof Phase.Freezing, LATER);
        world.read(FreezeAnswer.ofWitness(world.cluster, new NodeId(3), new Term(2), null));
        assertThat(world.runUntil(() -> world.isSteady(2), LATER)).isTrue();

        assertThat(explanation(world).evidence().get(2).says()).endsWith(", promised term 2");
    }

    @Test
    void explainsFailoverBlockedByPause() {
        World world = World.ofNodes(3);
        world.submit(new Request.Pause("maintenance", null));
        world.run(SOON);
        crash(world);
        world.run(LATER);

        Explanation explanation = explanation(world);
        assertThat(explanation.decided().kind()).isEqualTo(Explanation.Kind.REFUSED);
        assertThat(explanation.decided().reason()).isEqualTo(Reason.PAUSED);
        assertThat(explanation.decided().change().chosen()).isNull();
        assertThat(world.count(EventKind.DECISION_EXPLAINED)).isEqualTo(1);
    }

    @Test
    void explainsElectionWithoutEligibleCandidate() {
        World world = World.ofNodes(3);
        world.get(2).election(0, "default", true);
        world.get(3).election(100, "default", false);
        world.run(Duration.ofSeconds(3));
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.count(EventKind.FAILOVER_REFUSED) > 0, LATER))
                .isTrue();

        Explanation explanation = explanation(world);
        assertThat(explanation.decided().kind()).isEqualTo(Explanation.Kind.REFUSED);
        assertThat(explanation.decided().reason()).isEqualTo(Reason.FAILOVER_MANUAL);
        assertThat(candidateReasons(explanation)).contains("n2: has priority 0", "n3: has failover=manual");
    }

    @Test
    void explainsHaltWithExpectedLoss() {
        World world = World.ofNodes(2);
        world.get(1).lsn += World.RULES.maximumLag() + 1;
        world.run(SOON);
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, LATER))
                .isTrue();

        Explanation explanation = explanation(world);
        assertThat(explanation.decided().kind()).isEqualTo(Explanation.Kind.HALTED);
        assertThat(explanation.decided().reason()).isEqualTo(Reason.LAG_ABOVE_LIMIT);
        assertThat(explanation.decided().change().gapBytes()).isEqualTo(1001L);
        assertThat(candidateReasons(explanation)).contains("n2: is behind by 1001 bytes, above the limit of 1000");
    }
}
