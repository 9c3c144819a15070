package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class SynchronousTest {

    private static final String NAMES = "SHOW synchronous_standby_names";

    @Test
    void reportsViewOnlyOnceCommitsWaitForItsStandbys(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        assertThat(first.server.query(NAMES)).isEmpty();
        second.killHost();

        waitForOne(cluster, second);
        cluster.change(1, 1, new Phase.Steady());
        first.awaitValue(NAMES, "ANY 1 (\"n2\")");
        cluster.awaitHeartbeats(1, 10);
        assertThat(cluster.last(1).standing().view()).isLessThan(cluster.version());
        assertThat(cluster.last(1).servesAs(Role.PRIMARY)).isTrue();

        second.startAgent();
        cluster.await(1, beat -> beat.standing().view() == cluster.version());
        first.server.execute("CREATE TABLE t (n bigint)");
        assertThat(first.server.query("SELECT sync_state FROM pg_stat_replication"))
                .isEqualTo("quorum");

        renameWhileCommitsWait(cluster, first, second);
        revertsManualChanges(cluster, first);

        // the first commit on the next primary also waits
        cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(1, List.of(first.id)));
        cluster.crashPostmaster(first);
        cluster.freeze(true, 1);
        cluster.promote(2, null);
        assertThat(second.server.query(NAMES)).isEqualTo("ANY 1 (\"n1\")");
        cluster.await(2, beat -> beat.standing().view() == cluster.version());

        cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(0, List.of()));
        cluster.change(cluster.view().term().value(), 2, new Phase.Steady());
        cluster.await(2, beat -> beat.standing().view() == cluster.version());
        assertThat(second.server.query(NAMES)).isEmpty();

        // a manually set name that matches no standby blocks commits indefinitely
        second.set("synchronous_standby_names = 'nosuch'");
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> cluster.events(2, EventKind.SERVER_DEGRADED).stream()
                        .anyMatch(event -> Reason.COMMITS_WAIT_FOR_NOBODY
                                .name()
                                .equals(event.outcome().data().get("reason"))));
    }

    /// A registration in strict mode names the primary as its own standby (rule C1).
    @Test
    @Tag("features")
    void commitsBlockUntilFirstStandbyStreams(TestCluster cluster) {
        cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(1, List.of(new NodeId(1))));
        TestNode first = cluster.primary(1);
        CompletableFuture<Void> commit = CompletableFuture.runAsync(() -> first.server.execute("CREATE TABLE t ()"));
        first.awaitValue("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'", "1");
        cluster.await(1, beat -> beat.standing().view() == cluster.version());

        TestNode second = cluster.standby(2);
        assertThat(commit).isNotDone();
        waitForOne(cluster, second);
        cluster.change(1, 1, new Phase.Steady());
        assertThat(commit).succeedsWithin(Duration.ofSeconds(60));
    }

    @Test
    void quorumCommitsWithoutStandbyWhoseReplayIsStuck(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode stuck = cluster.standby(2);
        List<NodeId> standbys = List.of(stuck.id, cluster.standby(3).id);
        cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(2, standbys));
        cluster.change(1, 1, new Phase.Steady());
        cluster.await(1, beat -> beat.standing().view() == cluster.version());
        assertThat(first.server.query(NAMES)).startsWith("ANY 2 ");
        stuck.server.execute("SELECT pg_wal_replay_pause()");
        CompletableFuture<Void> commit = CompletableFuture.runAsync(
                () -> first.server.execute("SET synchronous_commit = remote_apply; CREATE TABLE t ()"));
        first.awaitValue("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'", "1");

        cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(1, standbys));
        cluster.change(1, 1, new Phase.Steady());

        assertThat(commit).succeedsWithin(Duration.ofSeconds(60));
        assertThat(stuck.server.query("SELECT to_regclass('t') IS NULL")).isEqualTo("t");
    }

    private static void revertsManualChanges(TestCluster cluster, TestNode primary) {
        String managed = primary.server.query(NAMES);
        for (String manual : List.of("", "*")) {
            primary.set("synchronous_standby_names = '" + manual + "'");
            Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                assertThat(manualChanges(cluster)).anyMatch(details -> details.contains("to '" + manual + "'"));
                assertThat(primary.server.query(NAMES)).isEqualTo(managed);
            });
        }
        assertThat(manualChanges(cluster)).hasSize(2);
    }

    private static List<String> manualChanges(TestCluster cluster) {
        return cluster.events(1, EventKind.SETTING_OVERRULED).stream()
                .map(event -> event.outcome().details())
                .filter(details -> details.contains("synchronous_standby_names"))
                .toList();
    }

    /// The standby attaches under its new name before the old name is removed, so the change blocks no commit.
    private static void renameWhileCommitsWait(TestCluster cluster, TestNode first, TestNode second) {
        second.killAgent();
        second.rename("alpha");
        second.startAgent();
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> cluster.described(2)
                        .filter(described -> described.profile().name().equals("alpha"))
                        .isPresent());
        cluster.change(1, 1, new Phase.Steady());
        cluster.await(1, beat -> beat.standing().view() == cluster.version());
        assertThat(first.server.query(NAMES)).isEqualTo("ANY 1 (\"alpha\")");
        assertThat(first.server.query("SELECT application_name || ' ' || sync_state FROM pg_stat_replication"))
                .isEqualTo("alpha quorum");
        first.server.execute("CREATE TABLE renamed (n bigint)");
    }

    private static void waitForOne(TestCluster cluster, TestNode standby) {
        cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(1, List.of(standby.id)));
    }
}
