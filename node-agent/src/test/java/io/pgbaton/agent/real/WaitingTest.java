package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The agent waits for slow operations instead of discarding the data directory.
@RealCluster
@Tag("agent-long")
class WaitingTest {

    @Test
    void recoveryContinuesWhenArchiveBecomesAvailable(TestCluster cluster) throws Exception {
        TestNode primary = cluster.node(1);
        Path archive = primary.createDirectory("archive");
        primary.server.initdb(
                "max_connections = 100",
                "wal_keep_size = 0",
                "archive_mode = on",
                "archive_command = 'cp %p " + archive + "/%f'");
        cluster.firstPrimary(primary);
        primary.server.execute("CREATE TABLE t AS SELECT 1 AS n");

        TestNode node = cluster.node(2);
        node.server.cloneFrom(primary.server);
        deleteWal(node);
        Path mounted = archive.resolveSibling("mounted");
        Files.writeString(
                node.server.dataDirectory().resolve("postgresql.conf"),
                "restore_command = 'cp " + mounted + "/%f %p'\n",
                java.nio.file.StandardOpenOption.APPEND);
        primary.server.execute("INSERT INTO t VALUES (2)");
        primary.recycleWal();

        node.startAgent();
        node.awaitLogged("and restore_command has not fetched it for ");
        Files.createSymbolicLink(mounted, archive);
        cluster.await(2, TestCluster::streams);
        assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("2");
        assertThat(node.log()).doesNotContain("Cloning this node again", "cloned again");
    }

    /// The third node's control file shows an old timeline, because its checkpointer is stopped as if by a slow
    /// disk.
    @Test
    void waitsForSlowRestartpointBeforeRewinding(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        crash(cluster, first, new Term(1));
        cluster.freeze(true, 2);
        cluster.promote(2, null);
        cluster.await(1, TestCluster::streams);
        cluster.await(3, TestCluster::streams);

        long checkpointer = third.pidOf("checkpointer");
        Signal.STOP.sendTo(checkpointer);
        second.server.execute("CHECKPOINT");
        detach(first);
        second.server.execute("INSERT INTO t VALUES (2)");
        third.awaitValue("SELECT count(*) FROM t", "2");
        crash(cluster, second, new Term(2));
        first.startAgent();
        cluster.freeze(true, 2);
        cluster.promote(1, null);

        third.awaitLogged("waiting for a restartpoint on this server");
        Signal.CONT.sendTo(checkpointer);
        assertThat(cluster.awaitEvent(3, EventKind.NODE_REJOIN).details()).contains("rewound: ");
        cluster.await(3, TestCluster::streams);
        assertThat(third.server.query("SELECT count(*) FROM t")).isEqualTo("1");
    }

    private static void crash(TestCluster cluster, TestNode node, Term released) {
        Signal.STOP.sendTo(node.agentPid());
        node.server.killAll();
        Signal.CONT.sendTo(node.agentPid());
        cluster.await(node.id.value(), beat -> beat.releases(released));
    }

    private static void detach(TestNode node) {
        node.killAgent();
        node.set("primary_conninfo = ''");
        node.awaitValue("SELECT count(*) FROM pg_stat_wal_receiver", "0");
    }

    private static void deleteWal(TestNode node) throws IOException {
        List<Path> segments;
        try (Stream<Path> files = Files.list(node.server.dataDirectory().resolve("pg_wal"))) {
            segments = files.filter(Files::isRegularFile).toList();
        }
        for (Path segment : segments) {
            Files.delete(segment);
        }
    }
}
