package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.process.Signal;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A rejoin is reported only if it succeeded. If neither following nor rewinding can work, the node is cloned, and
/// this is reported once.
@RealCluster
@Tag("agent")
class RejoinMethodTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    void rejoinsByMethodThatWorks(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        first.disableWalRetention();
        first.server.execute("CREATE TABLE t AS SELECT 1 AS n");

        rejoinWhenUpstreamLacksWal(cluster, first, second);
        rejoinAfterManualPromotionWithoutCheckpoint(cluster, first, second);
        rejoinWhenNewPrimaryHasNoCheckpoint(cluster, first, second);
    }

    private static void rejoinWhenUpstreamLacksWal(TestCluster cluster, TestNode first, TestNode second) {
        second.killHost();
        for (int i = 0; i < 3; i++) {
            first.server.execute("INSERT INTO t VALUES (2)");
            first.server.execute("SELECT pg_switch_wal()");
        }
        first.recycleWal();
        second.startAgent();
        awaitRejoins(cluster, 2, 1);
        ClusterEvent event = cluster.events(2, EventKind.NODE_REJOIN).getLast();
        assertThat(event.outcome().details()).contains("cloned again", "has already removed the WAL from");
        second.awaitValue("SELECT count(*) FROM t", "4");
    }

    /// The node's checkpointer is stopped, as if on a busy machine. Before PostgreSQL 16, `pg_rewind` would see a
    /// single timeline and do nothing.
    private static void rejoinAfterManualPromotionWithoutCheckpoint(
            TestCluster cluster, TestNode first, TestNode second) {
        Signal.STOP.sendTo(second.pidOf("checkpointer"));
        second.server.execute("SELECT pg_promote(wait => false)");
        awaitRejoins(cluster, 2, 2);
        ClusterEvent event = cluster.events(2, EventKind.NODE_REJOIN).getLast();
        if (detectsPromotion(first)) {
            assertThat(event.outcome().details()).contains("rewound: ");
        } else {
            assertThat(event.outcome().details()).contains("cloned again", "before its first checkpoint on timeline");
        }
        first.server.execute("INSERT INTO t VALUES (3)");
        second.awaitValue("SELECT count(*) FROM t", "5");
    }

    /// Before PostgreSQL 16, `pg_rewind` would rewind to the previous timeline and leave a server that cannot start.
    private static void rejoinWhenNewPrimaryHasNoCheckpoint(TestCluster cluster, TestNode first, TestNode second) {
        first.refuseStandbys();
        first.server.execute("INSERT INTO t VALUES (4)");
        Signal.STOP.sendTo(first.agentPid());
        first.server.killAll();
        Signal.CONT.sendTo(first.agentPid());
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.freeze(true, 1);
        long checkpointer = second.pidOf("checkpointer");
        Signal.STOP.sendTo(checkpointer);
        cluster.promote(2, null);
        if (detectsPromotion(second)) {
            awaitRejoins(cluster, 1, 1);
        } else {
            first.awaitLogged("on timeline 3, which pg_rewind needs");
        }
        Signal.CONT.sendTo(checkpointer);
        awaitRejoins(cluster, 1, 1);
        assertThat(cluster.events(1, EventKind.NODE_REJOIN).getLast().outcome().details())
                .contains("rewound: ");
        second.server.execute("INSERT INTO t VALUES (5)");
        first.awaitValue("SELECT count(*) FROM t", "6");
    }

    /// Waits for the node's `count`th successful rejoin event.
    private static void awaitRejoins(TestCluster cluster, int number, int count) {
        await("the rejoin of node " + number)
                .atMost(TIMEOUT)
                .until(() -> cluster.events(number, EventKind.NODE_REJOIN).stream()
                                .filter(event -> event.outcome().successful())
                                .count()
                        == count);
        cluster.await(number, TestCluster::streams);
    }

    private static boolean detectsPromotion(TestNode node) {
        return PostgresVersion.ofNumber(Integer.parseInt(node.server.query("SHOW server_version_num")))
                .has(PostgresVersion.Feature.REWIND_DETECTS_PROMOTION);
    }
}
