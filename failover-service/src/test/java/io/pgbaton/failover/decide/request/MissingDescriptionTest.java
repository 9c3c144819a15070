package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An agent process whose heartbeats arrive before its description, as after a Kafka outage (rule O9).
class MissingDescriptionTest {

    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private static void restartWithoutDescription(World world, int node) {
        world.get(node).boot = "boot-2";
        world.get(node).undescribed = true;
        world.run(Duration.ofSeconds(1));
    }

    private static void describe(World world, int node) {
        world.get(node).undescribed = false;
        world.run(SETTLE_TIME);
    }

    static List<Request.Wish> requestsThatWait() {
        return List.of(new Request.DetachCluster(), new Request.Switchover(N2));
    }

    @ParameterizedTest
    @MethodSource("requestsThatWait")
    void requestWaitsForTheDescription(Request.Wish wish) {
        World world = World.ofNodes(3);
        restartWithoutDescription(world, 2);

        world.submit(wish);
        world.run(Duration.ofSeconds(10));
        assertThat(world.count(EventKind.REQUEST_ACCEPTED)).isZero();

        describe(world, 2);
        assertThat(world.count(EventKind.REQUEST_ACCEPTED)).isOne();
        assertThat(world.count(EventKind.REQUEST_REFUSED)).isZero();
    }

    @Test
    void refusalNamesTheAgentButAPauseDoesNotWait() {
        World world = World.ofNodes(3);
        restartWithoutDescription(world, 2);

        RequestId detach = world.submit(new Request.DetachCluster());
        world.submit(new Request.Pause("maintenance", null));
        world.run(Duration.ofSeconds(1));
        assertThat(world.view().policy().paused()).isPresent();

        world.run(Duration.ofSeconds(15));
        assertThat(world.resultOf(detach).outcome().details())
                .contains("the agent of n2 has not reported its state yet");
    }

    @Test
    void requestDoesNotWaitForASilentMemberOrANonMember() {
        World world = World.ofNodes(3);
        restartWithoutDescription(world, 3);
        world.get(3).silent = true;
        world.agent(4).undescribed = true;
        world.run(SETTLE_TIME);

        assertThat(world.check(new Request.DetachCluster())).isInstanceOf(Feasibility.Possible.class);
    }

    static List<Request.Wish> promotions() {
        return List.of(new Request.AcceptLoss(N2), new Request.PromoteStandby(N2));
    }

    @ParameterizedTest
    @MethodSource("promotions")
    void promotionWaitsOnlyForThePrimary(Request.Wish wish) {
        World world = World.ofNodes(3);
        world.submit(new Request.Pause("maintenance", null));
        world.run(SETTLE_TIME);
        world.get(1).crash();
        restartWithoutDescription(world, 1);
        restartWithoutDescription(world, 3);
        world.run(SETTLE_TIME);
        assertThat(world.check(wish)).asString().contains("the agent of n1 has not reported its state yet");

        describe(world, 1);
        world.submit(wish);
        world.run(SETTLE_TIME);
        assertThat(world.isSteady(2)).isTrue();
    }

    static List<Request.Wish> registrations() {
        return List.of(new Request.RegisterPrimary(N1), new Request.AdoptPrimary(N1, Map.of("lease", "30")));
    }

    @ParameterizedTest
    @MethodSource("registrations")
    void registrationDoesNotOverlookPatroni(Request.Wish wish) {
        World world = new World();
        world.agent(1).role = Role.PRIMARY;
        world.agent(2).otherManager = "Patroni";
        world.get(2).undescribed = true;
        world.run(Duration.ofSeconds(2));
        assertThat(world.check(wish)).isInstanceOf(Feasibility.NotYet.class);

        describe(world, 2);
        assertThat(world.check(wish)).asString().contains("Patroni is running on n2");
    }

    @Test
    void standbyClusterIsNotPromotedWhileItsSourceMayBeRunning() {
        World world = new World();
        ScriptedAgent leader = world.agent(1);
        leader.standbyCluster = AgentReport.StandbyClusterRole.LEADER;
        leader.upstream = new NodeId(9);
        world.run(Duration.ofSeconds(2));
        restartWithoutDescription(world, 1);

        assertThat(world.check(new Request.RegisterPrimary(N1))).isInstanceOf(Feasibility.NotYet.class);
    }

    @Test
    void newStandbyIsElectableOnlyWhenThePrimaryIsKnownToHaveStoredIt() {
        World world = World.ofNodes(1);
        restartWithoutDescription(world, 1);
        world.agent(2).upstream = N1;
        world.run(SETTLE_TIME);
        assertThat(world.view().member(N2).orElseThrow().electable()).isFalse();

        describe(world, 1);
        assertThat(world.view().member(N2).orElseThrow().electable()).isTrue();
    }

    @Test
    void primaryThatMayBeRestoringDoesNotResume() {
        World world = World.ofNodes(3);
        world.submit(new Request.Pause("maintenance", null));
        world.run(SETTLE_TIME);
        world.get(1).crash();
        world.run(SETTLE_TIME);
        restartWithoutDescription(world, 1);
        world.get(1).startAsStandby();
        world.run(SETTLE_TIME);
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.view().term()).isEqualTo(new Term(1));

        describe(world, 1);
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.view().term()).isEqualTo(new Term(2));
    }
}
