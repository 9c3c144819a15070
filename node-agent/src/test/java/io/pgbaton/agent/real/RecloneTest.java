package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replaces an existing server with a clone when the primary has removed the WAL that the server needs.
@RealCluster
@Tag("agent-long")
class RecloneTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void keepsDirectoryLayoutAndUnrelatedFiles(TestCluster cluster) throws Exception {
        TestNode primary = cluster.primary(1);
        primary.disableWalRetention();
        Path sourceLocation = primary.createDirectory("space");
        primary.server.execute("CREATE TABLESPACE space LOCATION '" + sourceLocation + "'");
        primary.server.execute("CREATE TABLE t TABLESPACE space AS SELECT generate_series(1, 1000) AS n");
        TestNode node = cluster.node(2);
        Path targetLocation = node.server.dataDirectory().resolveSibling("other-space");
        Path walDirectory = node.server.dataDirectory().resolveSibling("log");
        node.configure(
                "tablespace_mapping = '" + sourceLocation + "=" + targetLocation + "'",
                "pg_basebackup_options = '--waldir=" + walDirectory + "'");
        cluster.join(node);
        // a reclone takes its layout from the old server, not from agent.conf
        node.killAgent();
        node.reconfigure("tablespace_mapping", sourceLocation + "=/nowhere");
        node.reconfigure("pg_basebackup_options", "--no-verify-checksums");
        Path upgraded = unrelatedFile(targetLocation.resolve("PG_13_202007201/5/1"));
        Path neighbor = unrelatedFile(walDirectory.resolve("other-cluster/000000010000000000000001"));

        node.server.killAll();
        primary.server.execute("INSERT INTO t VALUES (1001)");
        primary.recycleWal();
        node.startAgent();

        awaitClone(cluster, 2);
        assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("1001");
        assertThat(node.server.query("SELECT pg_tablespace_location(oid) FROM pg_tablespace WHERE spcname = 'space'"))
                .isEqualTo(targetLocation.toString());
        assertThat(node.server.dataDirectory().resolve("pg_wal").toRealPath()).isEqualTo(walDirectory);
        assertThat(upgraded).hasContent("kept");
        assertThat(neighbor).hasContent("kept");
        assertThat(targetLocation.resolve("pgbaton-clone")).doesNotExist();
        assertThat(walDirectory.resolve("pgbaton-clone")).doesNotExist();
    }

    @Test
    void recreatesLostSlotBeforeCloning(TestCluster cluster) {
        TestNode primary = cluster.primary(1, "use_replication_slots = on");
        primary.disableWalRetention();
        TestNode node = cluster.standby(2, "use_replication_slots = on", "pg_basebackup_options = '--max-rate=8M'");
        primary.set("max_slot_wal_keep_size = '16MB'");
        node.killHost();
        await("the loss of the slot").atMost(TIMEOUT).until(() -> {
            primary.writeSegment();
            return slot(primary).equals("lost");
        });

        node.startAgent();
        cluster.await(
                2,
                beat -> beat.server().state() == ServerState.REBUILDING
                        && beat.server().copying() != null);
        assertThat(slot(primary)).isIn("reserved", "extended");
        awaitClone(cluster, 2);
        assertThat(primary.server.query("SELECT active FROM pg_replication_slots WHERE slot_name = 'repmgr_slot_2'"))
                .isEqualTo("t");
    }

    @Test
    void replacesServerThatCannotRecoverFromItsOwnWal(TestCluster cluster) {
        cluster.primary(1);
        TestNode node = cluster.standby(2);
        node.killAgent();
        node.server.stop(StopMode.FAST);
        node.server.run("pg_resetwal", "-f", node.server.dataDirectory().toString());

        node.startAgent();
        awaitClone(cluster, 2);
    }

    @Test
    void doesNotCloneFromPrimaryInRecovery(TestCluster cluster) throws IOException {
        TestNode primary = cluster.primary(1);
        TestNode node = cluster.standby(2);
        node.killAgent();
        node.server.stop(StopMode.FAST);
        node.server.run("pg_resetwal", "-f", node.server.dataDirectory().toString());
        Path own = unrelatedFile(node.server.dataDirectory().resolve("own"));
        OsUser.forServers().own(own);
        primary.killAgent();
        primary.server.stop(StopMode.FAST);
        Path signal = primary.server.dataDirectory().resolve("standby.signal");
        OsUser.forServers().own(Files.writeString(signal, ""));
        primary.server.start();
        node.startAgent();

        node.awaitLogged("to become writable");
        assertThat(own).exists();

        primary.server.execute("SELECT pg_promote()");
        awaitClone(cluster, 2);
    }

    private static String slot(TestNode primary) {
        return primary.server.query("SELECT wal_status FROM pg_replication_slots WHERE slot_name = 'repmgr_slot_2'");
    }

    private static void awaitClone(TestCluster cluster, int number) {
        await("the rejoin")
                .atMost(TIMEOUT)
                .until(() -> cluster.events(number, EventKind.NODE_REJOIN).stream()
                        .anyMatch(event -> event.outcome().successful()));
        assertThat(cluster.events(number, EventKind.NODE_REJOIN)
                        .getLast()
                        .outcome()
                        .details())
                .contains("cloned again");
        cluster.await(number, TestCluster::streams);
    }

    private static Path unrelatedFile(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "kept");
        return file;
    }
}
