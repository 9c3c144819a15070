package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyOperationTest {

    private static final Duration SOON = Duration.ofSeconds(5);

    private final World world = World.ofNodes(4);
    private int operations;

    private OperationTask set(Map<String, String> values) {
        Operation operation = new Operation(
                new RequestId("op" + ++operations),
                "alice",
                world.now(),
                new OperationAction.SetPolicy(values, List.of()),
                1,
                1,
                null);
        world.submit(new Request.StartOperation(operation, List.of(world.cluster)));
        world.run(SOON);
        return Objects.requireNonNull(world.view().policy().managedState().task());
    }

    private List<Integer> synchronousStandbys() {
        return world.view().policy().commitsWaitFor().orElseThrow().standbys().stream()
                .map(NodeId::value)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"balanced, 10", "tolerant, 30"})
    void waitsForTheLeaseOfThePolicy(String preset, int leaseSeconds) {
        set(PolicySetting.preset(preset));
        world.get(1).silent = true;

        assertThat(world.runUntil(() -> !world.isSteady(1), Duration.ofSeconds(leaseSeconds - 2)))
                .isFalse();
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }

    @Test
    void shortensTheLeaseAfterTheFormerHasExpired() {
        set(PolicySetting.preset("tolerant"));
        set(PolicySetting.preset("fast"));
        assertThat(world.view().policy().overrides().longestLeaseMillis(0)).isEqualTo(30_000);

        world.run(Duration.ofSeconds(30));
        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restartsInPlaceIfPossible(boolean starts) {
        set(Map.of("on_crash", "restart"));
        world.get(1).crash();
        world.run(Duration.ofSeconds(20));
        if (starts) {
            world.get(1).startAsStandby();
        }
        world.run(Duration.ofSeconds(15));

        assertThat(world.get(starts ? 1 : 2).isPrimary()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "strict"})
    void confirmsCommitsOutsideThePrimarysLocation(String mode) {
        world.get(3).election(100, "west", true);
        world.get(4).election(100, "WEST", true);
        world.run(SOON);
        set(Map.of("synchronous_mode", mode, "synchronous_zone_aware", "on"));
        assertThat(synchronousStandbys()).containsExactly(3, 4);

        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.view().isPrimary(new NodeId(3)), SOON))
                .isTrue();
        assertThat(synchronousStandbys()).containsExactly(2);
    }

    private void setMinimumOfOne(int standbys) {
        set(Map.of("synchronous_mode", "strict", "synchronous_standbys", "" + standbys, "synchronous_minimum", "1"));
    }

    private int required() {
        return world.view().policy().commitsWaitFor().orElseThrow().required();
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum", "priority"})
    void strictModeWaitsForTheAvailableStandbysButNotFewerThanTheMinimum(String selection) {
        set(Map.of("synchronous_selection", selection));
        setMinimumOfOne(3);
        assertThat(required()).isEqualTo(3);

        for (int lost : List.of(4, 3, 2)) {
            world.get(lost).silent = true;
            world.run(Duration.ofSeconds(20));
            assertThat(required()).isEqualTo(Math.max(1, lost - 2));
        }
        assertThat(synchronousStandbys()).containsExactly(2);

        world.get(3).silent = false;
        world.get(4).silent = false;
        world.run(Duration.ofSeconds(20));
        assertThat(synchronousStandbys()).containsExactly(3, 4);
        assertThat(required()).isEqualTo(2);
    }

    @Test
    void silentStandbyLeavesTheSetBeforeLongLeasesOnceItIsDisconnected() {
        set(PolicySetting.preset("tolerant"));
        setMinimumOfOne(3);
        world.get(3).silent = true;
        world.get(4).silent = true;
        world.get(1).attached = List.of("n2:streaming", "n3:streaming");
        world.run(Duration.ofSeconds(15));

        assertThat(synchronousStandbys()).containsExactly(2, 3);
    }

    @Test
    void newPrimaryDoesNotWaitForLostStandbysAboveTheMinimum() {
        setMinimumOfOne(3);
        world.get(1).silent = true;
        world.get(4).silent = true;

        assertThat(world.runUntil(() -> world.view().isPrimary(new NodeId(2)), Duration.ofMinutes(1)))
                .isTrue();
        assertThat(synchronousStandbys()).contains(3);
        assertThat(required()).isEqualTo(1);
    }

    @Test
    void standbyAboveTheMinimumMayLeave() {
        Request.Wish leave = new Request.UnregisterNode(new NodeId(4), false);
        setMinimumOfOne(3);
        assertThat(world.check(leave)).isInstanceOf(Feasibility.Possible.class);

        set(Map.of("synchronous_minimum", "3"));
        assertThat(world.check(leave)).isInstanceOf(Feasibility.Refused.class);
    }

    @Test
    void onlyTheMinimumMustBeElectable() {
        assertThat(set(Map.of("synchronous_minimum", "1")).message()).contains("requires synchronous_mode strict");
        setMinimumOfOne(4);
        assertThat(required()).isEqualTo(3);

        assertThat(set(Map.of("synchronous_minimum", "4")).message()).endsWith("3 of 4");
        assertThat(set(Map.of("synchronous_minimum", "5")).message()).endsWith("synchronous_standbys, which is 4");
    }

    @Test
    void rejectsHarmfulPolicies() {
        assertThat(set(Map.of("lease", "1s")).message()).contains("heartbeat_interval");
        assertThat(set(Map.of("synchronous_mode", "strict", "synchronous_standbys", "4"))
                        .message())
                .endsWith("3 of 4");
        assertThat(set(Map.of("synchronous_mode", "on", "synchronous_zone_aware", "on"))
                        .message())
                .contains("location");
        assertThat(world.view().policy().overrides()).isEqualTo(PolicyOverrides.NONE);
    }
}
