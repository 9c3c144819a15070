package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class FirstJoinTest {

    @Test
    void newAgentAdoptsOnlyServerThatBelongsToCluster(TestCluster cluster) {
        TestNode primary = cluster.primary(1);
        TestNode newcomer = cluster.node(2);

        assertReportsStandbyFollow(cluster, primary, newcomer);
        assertLostStateNeedsNewView(cluster, newcomer);
        assertRefusesForeignDataUnchanged(cluster);
    }

    /// A manually created standby joins a cluster whose last primary change was a failover that it took no part in.
    private static void assertReportsStandbyFollow(TestCluster cluster, TestNode primary, TestNode newcomer) {
        newcomer.server.cloneFrom(primary.server);
        newcomer.server.start();
        newcomer.set("primary_conninfo = ''");
        newcomer.startAgent();
        cluster.await(2, beat -> beat.servesAs(Role.STANDBY));

        cluster.policy = new ClusterPolicy(
                null,
                null,
                new ClusterPolicy.LastFailover(Instant.now(), cluster.view().term(), false));
        cluster.change(1, 1, new Phase.Steady());

        assertThat(cluster.awaitEvent(2, EventKind.STANDBY_FOLLOW).details()).isEqualTo("Streaming from n1");
        assertThat(cluster.events(2, EventKind.FAILOVER_FOLLOW)).isEmpty();
        cluster.await(2, TestCluster::streams);
    }

    /// Rule D2: an agent that finds a server but no state directory.
    private static void assertLostStateNeedsNewView(TestCluster cluster, TestNode standby) {
        NodeDescribed before = cluster.described(2).orElseThrow();
        assertThat(before.profile().installation()).isNotNull();

        standby.killHost();
        TestDirectories.delete(standby.stateDirectory());
        standby.startAgent();

        Awaitility.await("the new installation ID, once peers find no other agent at this address")
                .atMost(Duration.ofMinutes(2))
                .until(() -> cluster.described(2)
                        .map(NodeDescribed::profile)
                        .map(NodeProfile::installation)
                        .filter(now -> !now.equals(before.profile().installation()))
                        .isPresent());
        assertThat(standby.server.isRunning()).isFalse();

        cluster.change(1, 1, new Phase.Steady());
        cluster.await(2, TestCluster::streams);
    }

    private static void assertRefusesForeignDataUnchanged(TestCluster cluster) {
        TestNode foreign = cluster.node(3);
        foreign.server.initdb();
        foreign.startAgent();
        cluster.awaitEvent(3, EventKind.AGENT_REFUSED);
        cluster.await(3, beat -> beat.server().state() == ServerState.STOPPED);
        assertThat(Files.exists(foreign.server.dataDirectory().resolve("standby.signal")))
                .isFalse();
    }
}
