package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.World;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Nodes 1 and 2 are at the first site, and nodes 3 to 5 at the standby site.
class StandbySiteTest {

    private final ScriptedFleet fleet = new ScriptedFleet(1, 5);
    private final World world = fleet.first();

    @BeforeEach
    void defineSite() {
        Stream.of(3, 4, 5).forEach(node -> world.get(node).election(200, "west", true));
        fleet.complete(new OperationAction.DefineSite(List.of("west")));
        assertUpstreams("-1133");
    }

    @Test
    void leaderFollowsFailoverWithinFirstSite() {
        world.get(1).crash();

        assertUpstreams("2-233");
    }

    @Test
    void lostLeaderIsReplacedAndReturnsAsFollower() {
        world.get(3).silent = true;
        fleet.run(45);
        world.get(3).silent = false;

        assertUpstreams("-1414");
    }

    @Test
    void switchExchangesTheRolesOfTheSites() {
        fleet.complete(new OperationAction.SwitchSite("west"));

        assertUpstreams("31-33");
        assertThat(world.view().members())
                .map(ClusterView.Member::electable)
                .containsExactly(false, false, true, true, true);
    }

    @Test
    void pausedSwitchSeparatesTheSitesAgain() {
        fleet.start(new OperationAction.SwitchSite("west"), 1);
        fleet.until(() -> fleet.stages().contains(OperationTask.Stage.RUNNING));
        fleet.signal(OperationControl.Signal.PAUSE);
        assertUpstreams("-1133");
    }

    @Test
    void nodeWithOrderedUpstreamAtSiteIsNotLeader() {
        world.get(3).silent = true;
        fleet.run(45);
        world.get(3).silent = false;
        assertUpstreams("-1414");
        world.submit(new Request.FollowUpstream(new NodeId(3), new NodeId(4)));
        fleet.run(5);
        world.get(1).crash();
        assertUpstreams("2-424");
    }

    @Test
    void confirmationIsNoReleaseWhileVoterRuns() {
        world.submit(new Request.Pause("test", null));
        fleet.run(1);
        world.get(1).silent = true;
        fleet.run(10);
        world.submit(new Request.AcceptLoss(null, true));
        fleet.run(1);

        assertThat(world.logged(Decision.Freeze.class)).isNotEmpty().noneMatch(Decision.Freeze::released);
    }

    @Test
    void confirmationIsRefusedWhileLeaderStreamsFromPrimary() {
        world.submit(new Request.Pause("test", null));
        fleet.run(1);
        Stream.of(1, 2).forEach(node -> world.get(node).silent = true);
        fleet.run(10);

        assertThat(world.check(new Request.AcceptLoss(null, true)).toString()).contains("n3 is streaming from it");
    }

    private void assertUpstreams(String expected) {
        fleet.run(45);
        assertThat(world.view().members().stream()
                        .map(member -> Objects.toString(member.upstream(), "-"))
                        .collect(Collectors.joining()))
                .isEqualTo(expected);
    }
}
