package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealKafka
@Tag("integration")
class CascadeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// A standby retains less WAL than its primary, and a cloned standby has none from before the clone.
    @Test
    void streamsFromPrimaryFirstIfUpstreamLacksWal(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1);
            TestNode second = cluster.standby(2);
            TestNode third = cluster.standby(3);
            first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
            RecloneTest.disableWalRetention(second);
            cluster.cascades.put(third.id, second.id);
            cluster.change(1, 1, new Phase.Steady());
            awaitUpstream(third, second);
            String identity = third.server.query("SELECT pg_postmaster_start_time()");
            assertThat(identity).isNotEmpty();

            String needed = first.server.query("SELECT pg_walfile_name(pg_current_wal_lsn())");
            third.killAgent();
            third.server.killAll();
            first.server.execute("INSERT INTO t VALUES (2)");
            await("the upstream's WAL to be recycled").atMost(TIMEOUT).until(() -> {
                RecloneTest.writeSegment(first);
                second.server.execute("CHECKPOINT");
                return !RecloneTest.hasSegment(second, needed);
            });
            assertThat(RecloneTest.hasSegment(first, needed)).isTrue();

            third.startAgent();
            awaitUpstream(third, second);
            await("the row")
                    .atMost(TIMEOUT)
                    .until(() -> third.server.query("SELECT count(*) FROM t").equals("2"));
            cluster.awaitEvent(3, EventKind.NODE_REJOIN);
            assertThat(cluster.events(3, EventKind.NODE_REJOIN)).hasSize(1);
            assertThat(cluster.events(3, EventKind.NODE_REJOIN)
                            .getFirst()
                            .outcome()
                            .details())
                    .startsWith("Rejoined as a standby of n1, n2 has already removed the WAL from ")
                    .endsWith("; catching up from the primary first");
            assertThat(third.log()).doesNotContain("Cloning this node again", "cloned again");
        }
    }

    private static void awaitUpstream(TestNode node, TestNode upstream) {
        await("the upstream of node " + node.id)
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> node.server
                        .query("SELECT sender_port FROM pg_stat_wal_receiver WHERE status = 'streaming'")
                        .equals(Integer.toString(upstream.server.port())));
    }
}
