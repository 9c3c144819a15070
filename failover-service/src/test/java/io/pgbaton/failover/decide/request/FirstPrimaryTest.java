package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstPrimaryTest {

    private static final NodeId FIRST = new NodeId(1);

    private final World world = new World();

    @Test
    void adoptionHasItsPolicyInTheFirstViewAndBlocksNoCommit() {
        world.agent(1).role = Role.PRIMARY;
        world.agent(2).upstream = FIRST;
        world.run(Duration.ofSeconds(2));
        world.submit(new Request.AdoptPrimary(FIRST, Map.of("lease", "30", "synchronous_mode", "strict")));
        world.run(Duration.ofSeconds(20));
        assertThat(world.logged(Decision.ViewChanged.class))
                .map(change -> change.view().policy())
                .allMatch(policy -> policy.overrides().leaseMillis(0) == 30_000)
                .noneMatch(policy ->
                        policy.commitsWaitFor().filter(set -> set.has(FIRST)).isPresent());
        assertThat(world.view().policy().commitsWaitFor())
                .contains(new ClusterPolicy.Synchronous(1, List.of(new NodeId(2))));
    }

    @Test
    void adoptionKeepsTheSynchronousStandbyThatThePrimaryReportsLate() {
        world.agent(1).role = Role.PRIMARY;
        world.agent(2).upstream = FIRST;
        world.agent(3).upstream = FIRST;
        world.run(Duration.ofSeconds(2));
        world.submit(new Request.AdoptPrimary(
                FIRST, Map.of("lease", "30", "synchronous_mode", "on", "synchronous_selection", "priority")));
        world.run(Duration.ofSeconds(8));
        assertThat(world.view().policy().commitsWaitFor()).isEmpty();

        ServerVitals vitals = new ServerVitals(
                List.of(),
                List.of(),
                null,
                new ServerVitals.Ages(0, 0),
                Map.of(),
                List.of(),
                List.of(),
                null,
                null,
                null,
                List.of("n3"));
        world.get(1).readiness = new Readiness(0L, 0, 0, new Readiness.Spare(8, 8, 1L << 40), null, vitals);
        world.run(Duration.ofSeconds(3));

        assertThat(world.view().policy().commitsWaitFor())
                .contains(new ClusterPolicy.Synchronous(1, List.of(new NodeId(3))));
    }

    @Test
    void strictAdoptionRequiresTheMinimumOfElectableStandbys() {
        world.agent(1).role = Role.PRIMARY;
        world.agent(2).upstream = FIRST;
        world.agent(3).election(0, "default", true).upstream = FIRST;
        world.run(Duration.ofSeconds(2));
        Map<String, String> policy = new HashMap<>(Map.of("synchronous_mode", "strict", "synchronous_standbys", "2"));
        assertThat(world.check(new Request.AdoptPrimary(FIRST, policy)))
                .asString()
                .contains("too few electable standbys", "1 of 2");

        policy.put("synchronous_minimum", "1");
        world.submit(new Request.AdoptPrimary(FIRST, policy));
        world.run(Duration.ofSeconds(20));
        assertThat(world.view().policy().commitsWaitFor())
                .contains(new ClusterPolicy.Synchronous(1, List.of(new NodeId(2))));
    }

    @Test
    void standbyClusterIsPromotedOnlyWithoutSourceAndWithAllWal() {
        world.agent(1).standbyCluster = AgentReport.StandbyClusterRole.FOLLOWER;
        ScriptedAgent leader = world.agent(2);
        leader.standbyCluster = AgentReport.StandbyClusterRole.LEADER;
        leader.upstream = new NodeId(9);
        leader.lsn += 100;
        world.run(Duration.ofSeconds(2));
        assertThat(world.check(new Request.RegisterPrimary(FIRST)))
                .asString()
                .contains("streaming from external_primary");
        leader.upstream = null;
        world.run(Duration.ofSeconds(2));
        assertThat(world.check(new Request.RegisterPrimary(FIRST))).asString().contains("n2 has more WAL");
        assertThat(world.check(new Request.RegisterPrimary(leader.node))).isInstanceOf(Feasibility.Possible.class);
    }

    @Test
    void refusesRegistrationWhilePatroniRuns() {
        world.agent(1).role = Role.PRIMARY;
        world.agent(2).otherManager = "Patroni";
        world.run(Duration.ofSeconds(2));
        assertThat(world.check(new Request.RegisterPrimary(FIRST))).asString().contains("Patroni is running on n2");
    }

    @Test
    void singlePrimaryIsNotReplacedByNodeThatNeverStreamed() {
        World single = World.ofNodes(1, World.RULES.options());
        assertThat(single.check(new Request.Switchover(null))).asString().contains("has no standby");

        single.get(1).silent = true;
        single.agent(2);
        single.run(Duration.ofMinutes(2));

        assertThat(single.logged(Decision.Promote.class))
                .allMatch(command -> command.node().equals(FIRST));
    }
}
