package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import io.pgbaton.failover.trace.ChangePhase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The outage duration and the WAL loss in events and explanations match what happened to the clients.
class ReportedFiguresTest {

    private static final Duration HEARTBEAT = Duration.ofMillis(500);
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final World world = World.ofNodes(3);
    private final ScriptedAgent primary = world.get(1);

    @Test
    void delayedHeartbeatsDoNotShortenOutage() {
        List<Heartbeat> delayed = new ArrayList<>();
        world.kafkaDown = true;
        beatInto(delayed, 4);
        Instant stopped = world.now();
        primary.crash();
        beatInto(delayed, 12);
        world.kafkaDown = false;
        delayed.forEach(world::read);

        assertOutageSince(stopped, completed(2, EventKind.FAILOVER_PROMOTE));
    }

    @Test
    void backlogReadByNewInstanceYieldsNoDuration() {
        List<Heartbeat> delayed = new ArrayList<>();
        world.kafkaDown = true;
        beatInto(delayed, 4);
        primary.crash();
        beatInto(delayed, 12);
        world.restartService();
        world.kafkaDown = false;
        delayed.forEach(world::read);

        assertNoDuration(completed(2, EventKind.FAILOVER_PROMOTE));
    }

    @Test
    void earlierHeartbeatDelayDoesNotLengthenOutage() {
        world.kafkaDown = true;
        world.run(Duration.ofSeconds(1));
        world.kafkaDown = false;
        world.run(Duration.ofSeconds(5));
        Instant stopped = crash();

        assertOutageSince(stopped, completed(2, EventKind.FAILOVER_PROMOTE));
    }

    @Test
    void outageIncludesTimeThatPrimaryHangs() {
        Instant stopped = world.now();
        primary.hang();
        world.run(Duration.ofSeconds(10));
        crash();

        assertOutageSince(stopped, completed(2, EventKind.FAILOVER_PROMOTE));
    }

    @Test
    void outageIncludesPauseThatDelaysElection() {
        world.submit(new Request.Pause("maintenance", world.now().plusSeconds(20)));
        world.run(HEARTBEAT);
        Instant stopped = crash();

        ClusterEvent event = completed(2, EventKind.FAILOVER_PROMOTE);
        assertThat(Duration.between(stopped, event.at())).isGreaterThan(Duration.ofSeconds(19));
        assertOutageSince(stopped, event);
    }

    @Test
    void failedCandidateChangesNeitherOutageStartNorFormerPrimary() {
        primary.lsn += 100;
        world.run(HEARTBEAT);
        world.get(2).promotes = false;
        Instant stopped = crash();
        awaitPromoting();
        world.get(2).silent = true;

        ClusterEvent event = completed(3, EventKind.FAILOVER_PROMOTE);
        assertOutageSince(stopped, event);
        assertThat(explanation().decided().change().former()).isEqualTo(primary.node);
        assertLoss(event, 100);
    }

    @Test
    void serviceStartedDuringOutageReportsNoDuration() {
        primary.crash();
        world.restartService();

        assertNoDuration(completed(2, EventKind.FAILOVER_PROMOTE));
    }

    @Test
    void switchoverDurationIncludesSlowShutdown() {
        startSlowSwitchover();
        // the checkpoint before the shutdown does not block clients
        world.run(Duration.ofSeconds(3));
        Instant stopped = world.now();
        primary.state = ServerState.STOPPING;
        world.run(Duration.ofSeconds(16));
        primary.ignoresCommands = false;

        assertOutageSince(stopped, completed(2, EventKind.STANDBY_SWITCHOVER));
    }

    @Test
    void switchoverDurationIncludesPgBouncerPause() {
        primary.pooler = true;
        world.run(HEARTBEAT);
        Instant held = world.now();
        startSlowSwitchover();
        world.run(Duration.ofSeconds(5));
        primary.ignoresCommands = false;

        ClusterEvent event = completed(2, EventKind.STANDBY_SWITCHOVER);
        // the switchover starts in the step after the request
        assertOutageSince(held.plusMillis(50), event);
    }

    @Test
    void switchoverStartedByAnotherInstanceHasNoDuration() {
        primary.pooler = true;
        world.run(HEARTBEAT);
        startSlowSwitchover();
        world.restartService();
        world.run(Duration.ofSeconds(5));
        primary.ignoresCommands = false;
        assertNoDuration(completed(2, EventKind.STANDBY_SWITCHOVER));

        world.run(Duration.ofSeconds(5));
        Instant stopped = world.now();
        world.get(2).crash();
        assertThat(world.runUntil(() -> world.count(EventKind.FAILOVER_PROMOTE) > 0, LIMIT))
                .isTrue();
        assertOutageSince(stopped, world.last(EventKind.FAILOVER_PROMOTE));
    }

    @Test
    void fetchedWalTailIsNotReportedAsLost() {
        primary.lsn += 500;
        world.run(HEARTBEAT);
        ScriptedAgent candidate = world.get(2);
        candidate.promotes = false;
        crash();
        awaitPromoting();
        FreezeAnswer.Position extended = new FreezeAnswer.Position(
                new Timeline(candidate.timeline), new Lsn(primary.lsn), new Lsn(candidate.lsn));
        world.read(FreezeAnswer.promised(
                world.cluster, candidate.node, world.view().term(), extended));
        candidate.lsn = primary.lsn;
        candidate.promotes = true;

        assertLoss(completed(2, EventKind.FAILOVER_PROMOTE), 0);
    }

    @Test
    void failedTailFetchMakesLossUnknown() {
        ScriptedAgent candidate = world.get(2);
        candidate.promotes = false;
        crash();
        awaitPromoting();
        FreezeAnswer.Position end = new FreezeAnswer.Position(
                new Timeline(candidate.timeline), new Lsn(candidate.lsn), new Lsn(candidate.lsn));
        world.read(FreezeAnswer.promised(
                        world.cluster, candidate.node, world.view().term(), end)
                .after(List.of(new FreezeAnswer.Took(FreezeAnswer.Step.FAILED_TAIL_FETCH.key(), 5))));
        candidate.promotes = true;

        assertThat(completed(2, EventKind.FAILOVER_PROMOTE).outcome().data()).doesNotContainKey("lsn_gap_bytes");
    }

    @Test
    void walOnNewTimelineDoesNotHideLoss() {
        primary.lsn += 500;
        world.run(HEARTBEAT);
        world.get(2).promotes = false;
        crash();
        awaitPromoting();
        world.get(2).lsn += 9000;
        world.get(2).promotes = true;

        assertLoss(completed(2, EventKind.FAILOVER_PROMOTE), 500);
    }

    @Test
    void unknownLossIsNotReportedAsZero() {
        world.get(2).promotes = false;
        crash();
        awaitPromoting();
        world.restartService();
        world.get(2).promotes = true;

        assertThat(completed(2, EventKind.FAILOVER_PROMOTE).outcome().data()).doesNotContainKey("lsn_gap_bytes");
        assertThat(explanation().decided().change().gapBytes()).isNull();
    }

    private void beatInto(List<Heartbeat> delayed, int count) {
        for (int beat = 0; beat < count; beat++) {
            world.run(HEARTBEAT);
            delayed.add(primary.beat());
        }
    }

    private Instant crash() {
        primary.crash();
        world.read(primary.beat());
        return world.now();
    }

    private void startSlowSwitchover() {
        primary.ignoresCommands = true;
        world.submit(new Request.Switchover(new NodeId(2)));
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Stopping, LIMIT))
                .isTrue();
    }

    private void awaitPromoting() {
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, LIMIT))
                .isTrue();
    }

    private ClusterEvent completed(int newPrimary, EventKind kind) {
        assertThat(world.runUntil(() -> world.isSteady(newPrimary), LIMIT)).isTrue();
        return world.last(kind);
    }

    private void assertOutageSince(Instant stopped, ClusterEvent event) {
        long outage = Duration.between(stopped, event.at()).toMillis();
        long reported = Long.parseLong(event.outcome().data().getOrDefault("promoted_ms", "-1"));
        assertThat(reported).isBetween(outage, outage + HEARTBEAT.toMillis());
        assertThat(event.outcome().details()).contains("(" + reported + " ms)");
        assertThat(explanation().phases()).containsEntry("promoted", reported);
        assertThat(ChangePhase.of(event)).extracting(ChangePhase::name).isEqualTo(ChangePhase.NAMES);
        assertThat(ChangePhase.of(event).getLast().to()).isEqualTo(reported);
    }

    private void assertNoDuration(ClusterEvent event) {
        assertThat(ChangePhase.of(event)).isEmpty();
        assertThat(event.outcome().details()).doesNotContain(" ms");
        assertThat(explanation().phases()).isEmpty();
    }

    private void assertLoss(ClusterEvent event, long bytes) {
        assertThat(event.outcome().data()).containsEntry("lsn_gap_bytes", Long.toString(bytes));
        assertThat(explanation().decided().change().gapBytes()).isEqualTo(bytes);
    }

    private Explanation explanation() {
        String json = world.last(EventKind.DECISION_EXPLAINED).outcome().data().getOrDefault(Explanation.IN_EVENT, "");
        return JsonCodec.read(json.getBytes(StandardCharsets.UTF_8), Explanation.class)
                        instanceof JsonCodec.Known<Explanation>(Explanation known)
                ? known
                : fail(json);
    }
}
