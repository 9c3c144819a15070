package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Phase;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("features")
class CascadeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// A standby retains less WAL than its primary, and a cloned standby has none from before the clone.
    @Test
    void streamsFromPrimaryFirstIfUpstreamLacksWal(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        second.disableWalRetention();
        cluster.cascades.put(third.id, second.id);
        cluster.change(1, 1, new Phase.Steady());
        awaitUpstream(third, second);

        String needed = first.server.query("SELECT pg_walfile_name(pg_current_wal_lsn())");
        third.killHost();
        first.server.execute("INSERT INTO t VALUES (2)");
        await("the upstream's WAL to be recycled").atMost(TIMEOUT).until(() -> {
            first.writeSegment();
            second.server.execute("CHECKPOINT");
            return !second.hasSegment(needed);
        });
        assertThat(first.hasSegment(needed)).isTrue();

        third.startAgent();
        awaitUpstream(third, second);
        third.awaitValue("SELECT count(*) FROM t", "2");
        cluster.awaitEvent(3, EventKind.NODE_REJOIN);
        assertThat(cluster.events(3, EventKind.NODE_REJOIN)).hasSize(1);
        assertThat(cluster.events(3, EventKind.NODE_REJOIN).getFirst().outcome().details())
                .startsWith("Rejoined as a standby of n1, n2 has already removed the WAL from ")
                .endsWith("; catching up from the primary first");
        assertThat(third.log()).doesNotContain("Cloning this node again", "cloned again");
    }

    private static void awaitUpstream(TestNode node, TestNode upstream) {
        node.awaitValue(
                "SELECT sender_port FROM pg_stat_wal_receiver WHERE status = 'streaming'",
                Integer.toString(upstream.server.port()));
    }
}
