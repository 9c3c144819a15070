package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class HostLossTest {

    @Test
    void standbyFollowsTwoConsecutivePromotionsWithoutRewind(TestCluster cluster) throws InterruptedException {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        first.server.execute("CREATE TABLE t (n bigint)");

        Writer one = Writer.into(first);
        one.awaitMore(200);
        first.server.killPostmaster();
        one.join();
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.freeze(true, 2);
        cluster.promote(2, first);
        cluster.awaitFollowing(3);
        assertThat(second.server.query("SELECT count(*) >= " + one.acknowledged() + " FROM t"))
                .isEqualTo("t");
        assertThat(third.log()).doesNotContain("Rejoining as a standby of node", "rejoin node");

        // the old primary has rejoined, and the host of the new primary fails
        cluster.awaitFollowing(1);
        Writer two = Writer.into(second);
        two.awaitMore(200);
        second.killHost();
        two.join();
        int candidate = furthest(cluster);
        int other = candidate == 1 ? 3 : 1;
        cluster.promote(candidate, null);
        cluster.awaitFollowing(other);
        assertThat(third.log()).doesNotContain("Rejoining as a standby of node", "rejoin node");
        assertThat(cluster.events(3, EventKind.NODE_REJOIN)).isEmpty();

        // Rule L5: a lost primary that is started manually is read-only.
        (candidate == 1 ? first : third).server.execute("CREATE TABLE after AS SELECT 1 AS n");
        second.server.start();
        assertThat(second.server.query("SELECT pg_is_in_recovery()")).isEqualTo("t");

        second.startAgent();
        cluster.awaitFollowing(2);
        second.awaitValue("SELECT n FROM after", "1");
        assertThat(cluster.awaitEvent(2, EventKind.NODE_REJOIN).successful()).isTrue();
    }

    @Test
    @Tag("agent-long")
    void reclonesServerThatCannotBeRewound(TestCluster cluster) throws InterruptedException {
        TestNode first = cluster.primaryThatCannotBeRewound(1);
        cluster.standby(2);
        first.server.execute("CREATE TABLE t (n bigint)");
        // rows that only the lost host has
        first.refuseStandbys();
        Writer writer = Writer.into(first);
        writer.awaitMore(100);
        first.killHost();
        writer.join();
        cluster.freeze(true, 1);
        cluster.promote(2, null);

        first.startAgent();
        cluster.awaitFollowing(1);
        ClusterEvent.Outcome rejoin = cluster.awaitEvent(1, EventKind.NODE_REJOIN);
        assertThat(rejoin.details()).contains("cloned again").contains("wal_log_hints");
        assertThat(Long.parseLong(rejoin.data().get("discarded_transactions"))).isGreaterThanOrEqualTo(100);
    }

    @Test
    @Tag("agent-long")
    void r2NextAgentReportsRewindOfKilledAgent(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1);
        cluster.standby(2);
        first.server.execute("CREATE TABLE t (n bigint)");
        first.refuseStandbys();
        for (long row = 0; row < 5; row++) {
            first.server.execute("INSERT INTO t VALUES (" + row + ")");
        }
        // holds the first start after pg_rewind, which leaves a backup_label, until the test releases it
        Path held = first.stateDirectory().resolveSibling("held");
        Path released = first.stateDirectory().resolveSibling("released");
        first.server.execute("ALTER SYSTEM SET restore_command = 'while [ -e backup_label ] && [ ! -e " + released
                + " ]; do touch " + held + "; sleep 0.1; done; exit 1'");
        first.killHost();
        cluster.freeze(true, 1);
        cluster.promote(2, null);

        first.startAgent();
        await("the start after pg_rewind").atMost(Duration.ofMinutes(2)).until(() -> Files.exists(held));
        first.killAgent();
        assertThat(cluster.events(1, EventKind.NODE_REJOIN)).isEmpty();
        Files.createFile(released);
        first.startAgent();

        cluster.awaitFollowing(1);
        ClusterEvent.Outcome rejoin = cluster.awaitEvent(1, EventKind.NODE_REJOIN);
        assertThat(rejoin.details()).contains("rewound: ");
        assertThat(Long.parseLong(rejoin.data().get("discarded_transactions"))).isGreaterThanOrEqualTo(5);
        assertThat(Path.of(rejoin.data().get("discarded_kept_in"))).isNotEmptyDirectory();
        await("the removal of the record")
                .atMost(Duration.ofMinutes(1))
                .until(() -> Files.notExists(first.stateDirectory().resolve("rejoin")));
        assertThat(cluster.events(1, EventKind.NODE_REJOIN)).hasSize(1);
    }

    @Test
    @Tag("agent-long")
    void r4ClonesInsteadOfRewindingIfAnotherTermOpenedSameTimeline(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        first.server.execute("CREATE TABLE t (n bigint)");
        first.killHost();
        cluster.freeze(true, 1);
        cluster.promote(2, null);
        Timeline taken = timeline(cluster, 2);
        second.server.execute("INSERT INTO t VALUES (1)");
        second.killHost();

        // the first host returns without knowing that timeline, and opens one with the same ID
        first.startAgent();
        cluster.freeze(true, 1);
        cluster.promote(1, null);
        assertThat(timeline(cluster, 1)).isEqualTo(taken);
        first.server.execute("INSERT INTO t VALUES (2)");

        second.startAgent();
        cluster.awaitFollowing(2);
        ClusterEvent.Outcome rejoin = cluster.awaitEvent(2, EventKind.NODE_REJOIN);
        assertThat(rejoin.details())
                .contains("cloned again: timeline " + taken + " was created in term 2 on this node");
        assertThat(rejoin.data())
                .containsEntry("reason", Reason.TIMELINE_TAKEN.name())
                .containsEntry("diverged_timeline", taken.toString())
                .containsKeys("discarded_transactions", "discarded_kept_in");
        assertThat(Long.parseLong(rejoin.data().get("discarded_transactions"))).isPositive();
        assertThat(Path.of(rejoin.data().get("discarded_kept_in"))).isNotEmptyDirectory();
        assertThat(second.server.query("SELECT string_agg(n::text, ',') FROM t"))
                .isEqualTo("2");
    }

    private static Timeline timeline(TestCluster cluster, int number) {
        return Objects.requireNonNull(cluster.last(number).server().wal()).timeline();
    }

    private static int furthest(TestCluster cluster) {
        return cluster.freeze(true, 2).stream()
                .max(Comparator.comparingLong(answer -> furthest(answer)))
                .map(FreezeAnswer::node)
                .map(NodeId::value)
                .orElseThrow();
    }

    private static long furthest(FreezeAnswer answer) {
        FreezeAnswer.Position position = answer.position();
        return position == null ? 0 : position.furthest().bytes();
    }
}
