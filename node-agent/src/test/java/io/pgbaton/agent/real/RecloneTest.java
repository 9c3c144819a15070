package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replaces an existing server with a clone when the primary has removed the WAL that the server needs.
@RealKafka
@Tag("long")
class RecloneTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void keepsDirectoryLayoutAndUnrelatedFiles(KafkaBroker broker) throws Exception {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode primary = cluster.primary(1);
            disableWalRetention(primary);
            Path sourceLocation = directory(primary, "space");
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
            recycle(primary);
            node.startAgent();

            awaitClone(cluster, 2);
            assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("1001");
            assertThat(node.server.query(
                            "SELECT pg_tablespace_location(oid) FROM pg_tablespace WHERE spcname = 'space'"))
                    .isEqualTo(targetLocation.toString());
            assertThat(node.server.dataDirectory().resolve("pg_wal").toRealPath())
                    .isEqualTo(walDirectory);
            assertThat(upgraded).hasContent("kept");
            assertThat(neighbor).hasContent("kept");
            assertThat(targetLocation.resolve("pgbaton-clone")).doesNotExist();
            assertThat(walDirectory.resolve("pgbaton-clone")).doesNotExist();
        }
    }

    @Test
    void recreatesLostSlotBeforeCloning(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode primary = cluster.primary(1, "use_replication_slots = on");
            disableWalRetention(primary);
            TestNode node = cluster.standby(2, "use_replication_slots = on", "pg_basebackup_options = '--max-rate=8M'");
            primary.server.execute("ALTER SYSTEM SET max_slot_wal_keep_size = '16MB'");
            primary.server.execute("SELECT pg_reload_conf()");
            node.killAgent();
            node.server.killAll();
            await("the loss of the slot").atMost(TIMEOUT).until(() -> {
                writeSegment(primary);
                return slot(primary).equals("lost");
            });

            node.startAgent();
            cluster.await(
                    2,
                    beat -> beat.server().state() == ServerState.REBUILDING
                            && beat.server().copying() != null);
            assertThat(slot(primary)).isIn("reserved", "extended");
            awaitClone(cluster, 2);
            assertThat(primary.server.query(
                            "SELECT active FROM pg_replication_slots WHERE slot_name = 'repmgr_slot_2'"))
                    .isEqualTo("t");
        }
    }

    @Test
    void replacesServerThatCannotRecoverFromItsOwnWal(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            cluster.primary(1);
            TestNode node = cluster.standby(2);
            node.killAgent();
            node.server.stop(StopMode.FAST);
            node.server.run("pg_resetwal", "-f", node.server.dataDirectory().toString());

            node.startAgent();
            awaitClone(cluster, 2);
        }
    }

    @Test
    void doesNotCloneFromPrimaryInRecovery(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker)) {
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

            await().atMost(TIMEOUT).until(() -> node.log().contains("to become writable"));
            assertThat(own).exists();

            primary.server.execute("SELECT pg_promote()");
            awaitClone(cluster, 2);
        }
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

    static void disableWalRetention(TestNode node) {
        node.server.execute("ALTER SYSTEM SET wal_keep_size = 0");
        node.server.execute("SELECT pg_reload_conf()");
    }

    static void writeSegment(TestNode primary) {
        primary.server.execute("SELECT pg_logical_emit_message(true, 'test', repeat('x', 1000))");
        primary.server.execute("SELECT pg_switch_wal()");
        primary.server.execute("CHECKPOINT");
    }

    /// Makes the primary remove all WAL that it has written so far.
    static void recycle(TestNode primary) {
        String before = primary.server.query("SELECT pg_walfile_name(pg_current_wal_lsn())");
        await("the WAL to be recycled").atMost(TIMEOUT).until(() -> {
            writeSegment(primary);
            return !hasSegment(primary, before);
        });
    }

    static boolean hasSegment(TestNode node, String segment) {
        return !node.server
                .query("SELECT count(*) FROM pg_ls_waldir() WHERE name = '" + segment + "'")
                .equals("0");
    }

    static Path directory(TestNode node, String name) throws IOException {
        Path directory = node.server.dataDirectory().resolveSibling(name);
        Files.createDirectories(directory);
        OsUser.forServers().own(directory);
        return directory;
    }

    private static Path unrelatedFile(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "kept");
        return file;
    }
}
