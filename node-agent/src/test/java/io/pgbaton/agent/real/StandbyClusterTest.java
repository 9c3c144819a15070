package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("patroni")
class StandbyClusterTest {

    private static final String SENDER = "SELECT sender_port FROM pg_stat_wal_receiver WHERE status = 'streaming'";
    private static final String ROWS = "SELECT count(*) FROM t";

    @Test
    void followsExternalPrimaryThroughChangesOfLeader(TestCluster cluster) {
        try (PostgresServer source = PostgresServer.running()) {
            source.execute("CREATE TABLE t (n int); SELECT pg_create_physical_replication_slot('move', true)");
            TestNode first = cluster.node(1, "priority = 100");
            TestNode second = cluster.node(2);
            for (TestNode node : List.of(first, second)) {
                node.configure(
                        "external_primary = '" + source.conninfo() + "'",
                        "external_slot = move",
                        "standby_cluster_nodes = '127.0.0.1:" + first.server.port() + ", 127.0.0.1:"
                                + second.server.port() + "'");
                node.server.cloneFrom(source);
                node.startAgent();
                cluster.await(node.id.value(), TestCluster::streams);
            }
            awaitLeader(first, second, source);
            assertThat(source.query("SELECT application_name FROM pg_stat_replication"))
                    .as("a name that no member of the source can have")
                    .startsWith("pgbaton-");

            first.reconfigure("priority", "0");
            cluster.restartAgent(first);
            awaitLeader(second, first, source);
            first.reconfigure("priority", "100");
            cluster.restartAgent(first);
            second.killHost();
            first.awaitValue(SENDER, Integer.toString(source.port()));
            second.startAgent();
            awaitLeader(first, second, source);

            source.stop(StopMode.FAST);
            register(cluster, first);
            cluster.awaitFollowing(2);
            first.server.execute("INSERT INTO t VALUES (1)");
            second.awaitValue(ROWS, "4");
            assertThat(first.get("/standby-leader").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void followsArchiveAndExchangesRolesWithItsSource(TestCluster cluster, TestCluster origin) throws IOException {
        TestNode old = origin.node(1);
        TestArchive archive = TestArchive.nextTo(old.server);
        old.server.initdb(archive.settings());
        origin.firstPrimary(old);
        String restore = "external_restore_command = 'cp " + archive.file("%f") + " %p'";
        TestNode node = cluster.node(1, restore);
        node.server.cloneFrom(old.server);
        node.startAgent();
        old.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        old.writeSegment();
        node.awaitValue(ROWS, "1");
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        assertThat(node.get("/standby-leader").body()).contains("standby_leader", "in archive recovery");

        // An archive never has the shutdown checkpoint, without which the old primary would have to be rewound.
        node.configure("external_primary = '" + old.server.conninfo() + "'");
        cluster.restartAgent(node);
        cluster.await(1, TestCluster::streams);
        assertThat(node.log()).doesNotContain("manual change");
        old.killAgent();
        old.server.stop(StopMode.FAST);
        origin.change(2, null, new Phase.Unregistered());
        register(cluster, node);
        node.server.execute("INSERT INTO t VALUES (2)");
        old.configure("external_primary = '" + node.server.conninfo() + "'");
        old.startAgent();
        old.awaitValue(ROWS, "2");
    }

    @Test
    void backupAndArchiveBecomeNewCluster(TestCluster cluster, TestCluster origin) throws IOException {
        TestNode source = origin.node(1);
        TestArchive archive = TestArchive.nextTo(source.server);
        source.server.initdb(archive.settings());
        origin.firstPrimary(source);
        TestNode node = cluster.node(1, "external_restore_command = 'cp " + archive.file("%f") + " %p'");
        source.server.run(
                "pg_basebackup",
                "-d",
                source.server.conninfo(),
                "-D",
                node.server.dataDirectory().toString(),
                "--checkpoint=fast",
                "--wal-method=none");
        Files.writeString(
                node.server.dataDirectory().resolve("postgresql.auto.conf"),
                "archive_mode = off\nport = " + node.server.port() + "\n",
                StandardOpenOption.APPEND);
        source.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        source.writeSegment();

        node.startAgent();
        node.awaitValue(ROWS, "1");
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        register(cluster, node);
        node.server.execute("INSERT INTO t VALUES (2)");

        assertThat(node.server.query(ROWS)).isEqualTo("2");
        assertThat(source.server.query(ROWS)).isEqualTo("1");
    }

    private static void register(TestCluster cluster, TestNode node) {
        cluster.change(1, 1, new Phase.Promoting(null, Reason.PRIMARY_REGISTERED, null));
        cluster.decide(new Decision.Promote(cluster.id, cluster.version(), new Term(1), node.id, null));
        cluster.awaitSteady(1, new Term(1));
    }

    private static void awaitLeader(TestNode leader, TestNode follower, PostgresServer source) {
        leader.awaitValue(SENDER, Integer.toString(source.port()));
        follower.awaitValue(SENDER, Integer.toString(leader.server.port()));
        source.execute("INSERT INTO t VALUES (1)");
        follower.awaitValue(ROWS, source.query(ROWS));
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(List.of(
                                leader.get("/standby-leader"),
                                leader.get("/primary"),
                                follower.get("/standby-leader"),
                                follower.get("/replica")))
                        .map(HttpResponse::statusCode)
                        .containsExactly(200, 503, 503, 200));
    }
}
