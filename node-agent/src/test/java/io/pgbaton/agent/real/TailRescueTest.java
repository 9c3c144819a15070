package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import java.net.http.HttpResponse;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class TailRescueTest {

    private static final int ROUNDS = 3;

    @Test
    @Tag("features")
    void losesNoAcknowledgedRowWhenPostmasterDiesOnLiveHost(TestCluster cluster) throws InterruptedException {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        first.server.execute("CREATE TABLE t (n bigint)");
        long rows = 0;
        TestNode primary = first;
        TestNode standby = second;
        for (int round = 1; round <= ROUNDS; round++) {
            Writer writer = Writer.into(primary);
            writer.awaitMore(200);
            // the standby stops receiving while the primary keeps acknowledging commits
            standby.set("primary_conninfo = ''");
            writer.awaitMore(50);
            Lsn oldEnd = Lsn.parse(primary.server.query("SELECT pg_current_wal_flush_lsn()"));
            primary.server.killPostmaster();
            writer.join();

            Term term = cluster.view().term();
            cluster.await(primary.id.value(), beat -> beat.releases(term));
            // WAL of an older timeline is not served as the tail
            HttpResponse<String> older = primary.getAsPeer("/wal?from=0/3000000&timeline=1");
            assertThat(older.statusCode()).isEqualTo(409);
            assertThat(older.body()).contains("this node's WAL ends on timeline " + (round + 1));
            cluster.freeze(true, 1);
            cluster.promote(standby.id.value(), primary);
            assertThat(cluster.awaitEvent(standby.id.value(), EventKind.STANDBY_PROMOTE, "in term " + term.next())
                            .data())
                    .containsKey("tail_bytes");
            // the repeated promise shows the failover service where the new timeline starts
            FreezeAnswer.Position extended = Objects.requireNonNull(
                    cluster.promises(term.next()).getLast().position());
            assertThat(extended.furthest()).isGreaterThanOrEqualTo(oldEnd);
            long written = rows + writer.acknowledged();
            rows = Long.parseLong(standby.server.query("SELECT count(*) FROM t"));
            assertThat(rows).isBetween(written, written + 1);
            cluster.await(primary.id.value(), TestCluster::streams);
            TestNode swap = primary;
            primary = standby;
            standby = swap;
        }
        assertReleasesTermWithoutRequiredTail(cluster, primary, standby);
    }

    /// WAL contains table data, and the fetched WAL is replayed.
    @Test
    void servesWalTailOnlyToMembersWithClusterSecret(KafkaBroker broker) {
        String secret = "cluster_secret = 'of this cluster and no other'";
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, secret);
            TestNode second = cluster.standby(2, secret);
            cluster.crashPostmaster(first);
            assertThat(first.getAsPeer("/wal?from=0/3000000").statusCode()).isEqualTo(403);

            cluster.freeze(true, 1);
            cluster.promote(second.id.value(), first);
            assertThat(cluster.awaitEvent(2, EventKind.STANDBY_PROMOTE).data()).containsKey("tail_bytes");
        }
    }

    private static void assertReleasesTermWithoutRequiredTail(
            TestCluster cluster, TestNode primary, TestNode candidate) {
        Term lost = cluster.view().term();
        cluster.crashPostmaster(primary);
        cluster.freeze(candidate);
        Term next = lost.next();
        String unreachable = "http://" + FreePort.closedAddress();
        cluster.choose(candidate.id.value(), new Decision.Tail(primary.id, unreachable, 2_000, true));

        cluster.await(candidate.id.value(), beat -> beat.releases(next));
        assertThat(cluster.awaitEvent(candidate.id.value(), EventKind.PROMOTE_ERROR)
                        .details())
                .contains("is required but could not be fetched");
        cluster.await(candidate.id.value(), beat -> beat.servesAs(Role.STANDBY));
        // the heartbeat may predate the restart that released the term
        candidate.awaitValue("SELECT pg_is_in_recovery()", "t");
    }
}
