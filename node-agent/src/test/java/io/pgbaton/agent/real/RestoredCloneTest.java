package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.CloneOptions.Tool;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Clones from backups taken with the real pgBackRest and Barman.
@RealCluster
@Tag("agent-long")
class RestoredCloneTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @BeforeAll
    static void requireBackupTools() {
        assumeTrue(TestBackups.isInstalled(), "pgbackrest, barman or rsync is not installed");
    }

    @Test
    @Tag("features")
    void restoresPgBackRestBackup(TestCluster cluster) throws Exception {
        restoreAndCatchUpFromArchive(Tool.PGBACKREST, cluster);
    }

    @Test
    void restoresBarmanBackup(TestCluster cluster) throws Exception {
        restoreAndCatchUpFromArchive(Tool.BARMAN, cluster);
    }

    private static void restoreAndCatchUpFromArchive(Tool tool, TestCluster cluster) throws Exception {
        TestNode primary = cluster.node(1);
        TestBackups backups = TestBackups.prepare(primary.server, tool);
        cluster.archivingPrimary(primary, backups);
        Path sourceLocation = primary.createDirectory("space");
        primary.server.execute("CREATE TABLESPACE space LOCATION '" + sourceLocation + "'");
        primary.server.execute("CREATE TABLE t TABLESPACE space AS SELECT generate_series(1, 1000) AS n");
        backups.take();
        primary.server.execute("INSERT INTO t VALUES (1001)");
        primary.recycleWal();
        if (tool == Tool.PGBACKREST) {
            backups.addEmptyRepository();
        }

        TestNode node = cluster.node(2, backups.settings("orders"));
        Path targetLocation = node.server.dataDirectory().resolveSibling("other-space");
        node.configure("tablespace_mapping = '" + sourceLocation + "=" + targetLocation + "'");
        cluster.startClone(node, CloneOptions.NONE);
        cluster.await(2, TestCluster::streams);

        assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("1001");
        assertThat(node.server.query(
                        "SELECT pg_tablespace_location(oid) FROM pg_tablespace" + " WHERE spcname = 'space'"))
                .isEqualTo(targetLocation.toString());
        assertThat(node.server.query("SHOW archive_command")).isEqualTo(backups.archiveCommand());
        await("restore_command to be removed")
                .atMost(TIMEOUT)
                .until(() -> node.server.query("SHOW restore_command").isEmpty());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(node.server.dataDirectory())))
                .isEqualTo("rwx------");
        assertThat(node.server.dataDirectory().resolveSibling("data.pgbaton-clone"))
                .doesNotExist();
        assertThat(cluster.awaitEvent(2, EventKind.STANDBY_CLONE).details())
                .contains("of " + tool.program() + "'s")
                .contains("Cloned from n1: restored backup ");
        assertThat(node.log()).contains("Clone progress: ");
    }

    /// On one host, the link in the backup leads to the primary's WAL. It represents the standby's separate volume.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reinitializesStandbyWithWalVolumeAlthoughPgBackRestCreatesLinks(boolean linkAll, TestCluster cluster)
            throws Exception {
        TestNode primary = cluster.node(1);
        TestBackups backups = TestBackups.prepare(primary.server, Tool.PGBACKREST);
        primary.server.initdb(
                "max_connections = 100", "archive_mode = on", "archive_command = '" + backups.archiveCommand() + "'");
        Path link = primary.server.dataDirectory().resolve("pg_wal");
        Files.createSymbolicLink(
                link, Files.move(link, primary.server.dataDirectory().resolveSibling("wal")));
        cluster.firstPrimary(primary);
        backups.prepareArchive();
        backups.take();
        TestNode node = cluster.node(2, backups.settings("orders"));
        Path volume = node.server.dataDirectory().resolveSibling("volume");
        backups.configure("link-map=pg_wal=" + volume);
        cluster.join(node);
        assertThat(node.server.dataDirectory().resolve("pg_wal").toRealPath()).isEqualTo(volume);
        if (linkAll) {
            Files.writeString(
                    backups.file(), Files.readString(backups.file()).replaceFirst("link-map=.*", "link-all=y"));
        }

        ReinitTest.requestReinit(cluster, node);

        cluster.awaitEvent(2, EventKind.STANDBY_CLONE, "Reinitialized from n1: restored backup");
        primary.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        node.awaitValue("SELECT count(*) FROM pg_class WHERE relname = 't'", "1");
        assertThat(node.server.dataDirectory().resolve("pg_wal").toRealPath()).isEqualTo(volume);
    }

    @ParameterizedTest
    @EnumSource(names = {"PGBACKREST", "BARMAN"})
    void reportsMissingBackupAndAllowsBaseBackupInstead(Tool tool, TestCluster cluster) throws Exception {
        TestNode primary = cluster.node(1);
        TestBackups backups = TestBackups.prepare(primary.server, tool);
        cluster.archivingPrimary(primary, backups);
        TestNode node = cluster.node(2, backups.settings("wrong"));

        cluster.startClone(node, CloneOptions.NONE);
        node.awaitLogged(tool.program() + " has no backup of " + (tool == Tool.BARMAN ? "server wrong" : "stanza wrong")
                + " to restore: ");
        assertThat(node.log()).contains("; take a backup, or clone with --from pg_basebackup");
        assertThat(node.server.dataDirectory()).doesNotExist();

        cluster.requestClone(node, CloneOptions.NONE.by(Tool.PG_BASEBACKUP));
        cluster.await(2, TestCluster::streams);
    }

    @ParameterizedTest
    @EnumSource(names = {"PGBACKREST", "BARMAN"})
    void rejectsBackupOfAnotherCluster(Tool tool, KafkaBroker broker) throws Exception {
        try (TestCluster others = new TestCluster(broker);
                TestCluster cluster = new TestCluster(broker)) {
            TestNode otherPrimary = others.node(1);
            TestBackups backups = TestBackups.prepare(otherPrimary.server, tool);
            others.archivingPrimary(otherPrimary, backups);
            backups.take();
            cluster.primary(1);
            TestNode node = cluster.node(2, backups.settings("orders"));

            cluster.startClone(node, CloneOptions.NONE);
            node.awaitLogged(" has system identifier ");
            assertThat(node.log()).doesNotContain("Clone progress: ");
            assertThat(node.server.dataDirectory()).doesNotExist();
            await("the partial copy to be removed")
                    .atMost(TIMEOUT)
                    .until(() -> !Files.exists(node.server.dataDirectory().resolveSibling("data.pgbaton-clone")));
        }
    }

    @Test
    void stopsAndRedoesRestoreOfKilledAgent(TestCluster cluster) throws Exception {
        TestNode primary = cluster.node(1);
        TestBackups backups = TestBackups.prepare(primary.server, Tool.BARMAN, "bandwidth_limit=6000");
        cluster.archivingPrimary(primary, backups);
        backups.take();
        TestNode node = cluster.node(2, backups.settings("orders"));
        Path copy = node.server.dataDirectory().resolveSibling("data.pgbaton-clone");

        cluster.startClone(node, CloneOptions.NONE);
        cluster.await(
                2,
                beat -> beat.server().copying() != null
                        && beat.server().copying().copiedBytes() > 2_000_000);
        node.killAgent();
        List<ProcessHandle> first = restoring(copy);
        assertThat(first).isNotEmpty();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
                .isEqualTo("rwx-----x");

        node.startAgent();
        cluster.await(2, TestCluster::streams);
        assertThat(first).noneMatch(ProcessHandle::isAlive);
        assertThat(node.log()).contains("Removed a partial copy left by a previous agent process");
        assertThat(copy).doesNotExist();
    }

    /// Returns the Barman process and its rsync processes.
    private static List<ProcessHandle> restoring(Path copy) {
        return ProcessHandle.allProcesses()
                .filter(process -> Arrays.stream(process.info().arguments().orElse(new String[0]))
                        .anyMatch(argument -> argument.startsWith(copy.toString())))
                .toList();
    }
}
