package io.pgbaton.failover.decide.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class SynchronousSetTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    @Test
    void includesStandbysThatHaveBeenStreaming() {
        World world = world(3, SynchronousRules.Mode.ON, 1);
        assertThat(set(world)).contains(any(1, 2, 3));
        assertThat(world.count(EventKind.SYNCHRONOUS_CHANGED)).isEqualTo(1);
        int written = world.log.size();
        world.run(Duration.ofMinutes(5));
        assertThat(world.log).hasSize(written);
    }

    @Test
    void excludesStandbyThatPrimaryDoesNotReport() {
        SynchronousRules rules =
                new SynchronousRules(new SynchronousRules.Rule(SynchronousRules.Mode.STRICT, 1), Map.of());
        World world = World.ofNodes(3, World.RULES.options().with(rules));
        world.get(1).attached = List.of("n??:streaming", "N3:streaming", "n2:catchup");
        world.run(LONG);
        assertThat(set(world)).contains(any(1, 3));
        world.get(1).attached = List.of("n2:streaming", "n3:streaming");
        world.run(LONG);
        assertThat(set(world)).contains(any(1, 2, 3));
    }

    @Test
    void removesUnavailableStandbyAndAddsItBack() {
        World world = world(3, SynchronousRules.Mode.ON, 2);
        world.get(3).silent = true;
        world.run(LONG);
        assertThat(set(world)).contains(any(1, 2));
        world.get(3).silent = false;
        world.run(LONG);
        assertThat(set(world)).contains(any(2, 2, 3));
    }

    @Test
    void degradesWithoutStandbysAndReportsItOnce() {
        World world = world(2, SynchronousRules.Mode.ON, 1);
        world.get(2).silent = true;
        world.run(Duration.ofMinutes(2));
        assertThat(set(world)).contains(any(0));
        assertThat(world.count(EventKind.SYNCHRONOUS_DEGRADED)).isEqualTo(1);
        assertThat(world.logged(Decision.ViewChanged.class).stream().map(Decision.ViewChanged::reason))
                .contains(Reason.SYNCHRONOUS_SET_EMPTY);
    }

    @Test
    void strictModeKeepsUnavailableStandby() {
        World world = world(3, SynchronousRules.Mode.STRICT, 2);
        world.get(3).silent = true;
        world.run(LONG);
        assertThat(set(world)).contains(any(2, 2, 3));
        World one = world(3, SynchronousRules.Mode.STRICT, 1);
        one.get(3).silent = true;
        one.run(LONG);
        assertThat(set(one)).contains(any(1, 2));
        one.get(2).silent = true;
        one.run(LONG);
        assertThat(set(one)).contains(any(1, 2));
    }

    @Test
    void strictModeBlocksCommitsUntilEnoughStandbysStream() {
        World world = world(2, SynchronousRules.Mode.STRICT, 2);
        assertThat(set(world)).contains(any(1, 1));

        world.agent(3).upstream = new NodeId(1);
        world.run(LONG);
        assertThat(set(world)).contains(any(2, 2, 3));
        assertThat(world.logged(Decision.ViewChanged.class))
                .allMatch(change ->
                        change.view().policy().commitsWaitFor().orElseThrow().required() > 0);
    }

    @Test
    void offModeClearsExistingSet() {
        World world = world(3, SynchronousRules.Mode.OFF, 1);
        assertThat(set(world)).isEmpty();
        ClusterView view = world.view();
        ClusterView next = new ClusterView(
                view.cluster(),
                view.version() + 1,
                view.reign(),
                view.phase(),
                view.members(),
                view.policy().with(any(1, 2, 3)));
        world.append(new Decision.ViewChanged(next, view.version(), Reason.SYNCHRONOUS_SET_CHANGED, "by the test"));
        world.run(Duration.ofSeconds(1));
        assertThat(set(world)).contains(any(0));
    }

    @Test
    void clusterRuleOverridesDefault() {
        SynchronousRules rules = new SynchronousRules(
                new SynchronousRules.Rule(SynchronousRules.Mode.OFF, 1),
                Map.of(new ClusterId("orders"), new SynchronousRules.Rule(SynchronousRules.Mode.ON, 1)));
        World world = World.ofNodes(2, World.RULES.options().with(rules));
        world.run(LONG);
        assertThat(set(world)).contains(any(1, 2));
    }

    @Test
    void newPrimaryIsSynchronousFromFirstCommit() {
        World world = world(3, SynchronousRules.Mode.ON, 1);
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(set(world)).contains(any(1, 3));
        world.get(1).startAsStandby();
        world.get(1).upstream = new NodeId(2);
        world.run(LONG);
        assertThat(set(world)).contains(any(1, 1, 3));
    }

    @Test
    void unacknowledgedWalDoesNotCountAsLag() {
        World world = world(3, SynchronousRules.Mode.STRICT, 1);
        loseHostDuringBulkLoad(world);
        assertThat(world.isSteady(2)).isTrue();
    }

    @Test
    void lagLimitAppliesUntilPrimaryConfirmsSet() {
        World world = world(2, SynchronousRules.Mode.ON, 1);
        world.get(1).attached = List.of();
        world.get(2).silent = true;
        world.run(LONG);
        world.get(2).silent = false;
        world.run(LONG);
        assertThat(set(world)).contains(any(0));

        world.get(1).maxAdoptedView = world.view().version();
        world.get(1).attached = List.of("n2:streaming");
        world.run(LONG);
        assertThat(set(world)).contains(any(1, 2));
        loseHostDuringBulkLoad(world);
        assertThat(world.last(EventKind.FAILOVER_HALTED).outcome().data()).containsValue("LAG_ABOVE_LIMIT");
    }

    private static void loseHostDuringBulkLoad(World world) {
        world.get(1).lsn += 2 * World.RULES.maximumLag();
        world.run(Duration.ofSeconds(1));
        world.get(1).silent = true;
        world.run(LONG);
    }

    @Test
    void lastNodeDegradesOrInStrictModeWaitsForOldPrimary() {
        World world = world(2, SynchronousRules.Mode.ON, 1);
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(set(world)).contains(any(0));
        assertThat(world.count(EventKind.SYNCHRONOUS_DEGRADED)).isEqualTo(1);

        World strict = world(2, SynchronousRules.Mode.STRICT, 1);
        strict.get(1).crash();
        assertThat(strict.runUntil(() -> strict.isSteady(2), LONG)).isTrue();
        strict.run(LONG);
        assertThat(set(strict)).contains(any(1, 1));
    }

    @Test
    void reportsDuplicateNameOnceAndKeepsOldName() {
        World world = world(3, SynchronousRules.Mode.ON, 1);
        world.get(3).profile = named(world.get(3).profile, "N2");
        world.run(LONG);
        assertThat(world.view().nameOf(new NodeId(3))).isEqualTo("n3");
        assertThat(world.count(EventKind.AGENT_REFUSED)).isEqualTo(1);
        world.get(3).profile = named(world.get(3).profile, "alpha");
        world.run(LONG);
        assertThat(world.view().nameOf(new NodeId(3))).isEqualTo("alpha");
    }

    private static NodeProfile named(NodeProfile profile, String name) {
        return new NodeProfile(name, profile.kind(), profile.election(), profile.address(), profile.software());
    }

    public static World world(int nodes, SynchronousRules.Mode mode, int standbys) {
        SynchronousRules rules = new SynchronousRules(new SynchronousRules.Rule(mode, standbys), Map.of());
        World world = World.ofNodes(nodes, World.RULES.options().with(rules));
        world.run(Duration.ofSeconds(7));
        return world;
    }

    private static Optional<ClusterPolicy.Synchronous> set(World world) {
        return world.view().policy().commitsWaitFor();
    }

    private static ClusterPolicy.Synchronous any(int required, Integer... standbys) {
        return new ClusterPolicy.Synchronous(
                required, Arrays.stream(standbys).map(NodeId::new).toList());
    }

    @Test
    void refusesToEvacuateRequiredStandby() {
        World strict = world(3, SynchronousRules.Mode.STRICT, 2);
        strict.get(3).election(100, "east", true);
        strict.run(Duration.ofSeconds(10));
        Operation evacuation = new Operation(
                new RequestId("op"),
                "alice",
                strict.now(),
                new OperationAction.Evacuate(new Place("east", null)),
                1,
                1,
                null);
        strict.submit(new Request.StartOperation(evacuation, List.of(strict.cluster)));
        strict.run(Duration.ofSeconds(40));

        assertThat(strict.view().policy().managedState().task())
                .extracting(OperationTask::message)
                .asString()
                .contains("too few standbys");
    }
}
