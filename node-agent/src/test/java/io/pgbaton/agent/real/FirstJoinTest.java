package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealKafka
@Tag("integration")
class FirstJoinTest {

    /// A manually created standby joins a cluster whose last primary change was a failover that it took no part in.
    @Test
    void newNodeReportsStandbyFollowInsteadOfFailoverFollow(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode primary = cluster.primary(1);
            TestNode newcomer = cluster.node(2);
            newcomer.server.cloneFrom(primary.server);
            newcomer.server.start();
            newcomer.server.execute("ALTER SYSTEM SET primary_conninfo = ''");
            newcomer.server.execute("SELECT pg_reload_conf()");
            newcomer.startAgent();
            cluster.await(2, beat -> beat.servesAs(Role.STANDBY));

            cluster.policy = new ClusterPolicy(
                    null,
                    null,
                    new ClusterPolicy.LastFailover(Instant.now(), cluster.view().term(), false));
            cluster.change(1, 1, new Phase.Steady());

            assertThat(cluster.awaitEvent(2, EventKind.STANDBY_FOLLOW).outcome().details())
                    .isEqualTo("Streaming from n1");
            assertThat(cluster.events(2, EventKind.FAILOVER_FOLLOW)).isEmpty();
            cluster.await(2, TestCluster::streams);
        }
    }
}
