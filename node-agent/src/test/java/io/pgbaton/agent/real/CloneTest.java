package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class CloneTest {

    private static final String RATE_LIMIT = "pg_basebackup_options = '--max-rate=8M'";

    /// PostgreSQL looks for its configuration file first, which the partial copy may not contain yet.
    private static final String[] STARTUP_ERRORS = {"invalid permissions", "postgresql.conf"};

    /// Enough heartbeats for the agent to diagnose a detached standby and for a rejoin attempt to fail.
    private static final long HEARTBEATS_WHILE_DETACHED = 60;

    @Test
    void partialCloneOfKilledAgentCannotStartAndIsRedone(TestCluster cluster) throws Exception {
        cluster.primary(1);
        TestNode node = nodeWithRequestedClone(cluster, 2, RATE_LIMIT);
        Path copy = node.server.dataDirectory().resolveSibling("data.pgbaton-clone");
        ProcessHandle first = copying(copy, 5);

        // a stopped process is certain to outlive its agent
        Signal.STOP.sendTo(first.pid());
        node.killAgent();
        assertThat(first.isAlive()).isTrue();
        assertThat(startManually(node, copy)).containsAnyOf(STARTUP_ERRORS);
        assertThat(startManually(node, node.server.dataDirectory())).contains("could not access directory");

        node.startAgent();
        cluster.await(2, TestCluster::streams);
        assertThat(first.isAlive()).isFalse();
        assertThat(node.log()).contains("Removed a partial copy left by a previous agent process");
        assertThat(copy).doesNotExist();
        assertThat(node.server.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
    }

    @Test
    @Tag("agent-long")
    void retriesKilledBaseBackup(TestCluster cluster) throws Exception {
        cluster.primary(1);
        TestNode node = nodeWithRequestedClone(cluster, 2, RATE_LIMIT);
        Path copy = node.server.dataDirectory().resolveSibling("data.pgbaton-clone");

        cluster.await(2, CloneTest::isHalfWay);
        copying(copy, 5).destroyForcibly();

        Heartbeat beat = cluster.await(2, TestCluster::streams);
        assertThat(beat.server().copying()).isNull();
        assertThat(node.log()).contains("Failed to clone from node 1, will retry: pg_basebackup: ");
        assertThat(copy).doesNotExist();
    }

    /// Simulates a data directory that is a mount point and cannot be renamed.
    @Test
    @Tag("agent-long")
    void clonesInPlaceIfDirectoryCannotBeRenamed(TestCluster cluster) throws Exception {
        cluster.primary(1);
        TestNode node = cluster.node(2, RATE_LIMIT);
        Path data = fixedDirectory(node);
        cluster.startClone(node, CloneOptions.NONE);
        ProcessHandle first = copying(data.resolve("pgbaton-clone"), 5);

        node.killAgent();
        assertThat(startManually(node, data)).contains("postgresql.conf");
        assertThat(startManually(node, data.resolve("pgbaton-clone"))).containsAnyOf(STARTUP_ERRORS);

        node.startAgent();
        cluster.await(2, TestCluster::streams);
        assertThat(first.isAlive()).isFalse();
        assertThat(data.resolve("pgbaton-clone")).doesNotExist();
        assertThat(data.resolve("pgbaton-replaced")).doesNotExist();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwx------");
        assertThat(Files.isSymbolicLink(node.server.dataDirectory())).isTrue();
    }

    @Test
    @Tag("agent-long")
    void appliesTablespaceMappingAfterInterruptedClone(TestCluster cluster) throws Exception {
        TestNode primary = cluster.primary(1);
        Path sourceLocation = primary.createDirectory("space");
        primary.server.execute("CREATE TABLESPACE space LOCATION '" + sourceLocation + "'");
        primary.server.execute(
                "CREATE TABLE t TABLESPACE space AS SELECT n, repeat('x', 400) AS filler FROM generate_series(1, 20000) n");
        TestNode node = cluster.node(2);
        Path targetLocation = node.server.dataDirectory().resolveSibling("other-space");
        node.configure(RATE_LIMIT, "tablespace_mapping = '" + sourceLocation + "=" + targetLocation + "'");
        cluster.startClone(node, CloneOptions.NONE);
        copying(node.server.dataDirectory().resolveSibling("data.pgbaton-clone"), targetLocation, 2);

        node.killAgent();
        node.startAgent();

        cluster.await(2, TestCluster::streams);
        assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("20000");
        assertThat(node.server.query("SELECT pg_tablespace_location(oid) FROM pg_tablespace WHERE spcname = 'space'"))
                .isEqualTo(targetLocation.toString());
    }

    @Test
    @Tag("features")
    void verifiesCloneAndCopiesExternalConfigurationFiles(TestCluster cluster) throws Exception {
        TestNode primary = cluster.primaryWithExternalHbaFile(1);
        primary.server.execute("CREATE TABLE t AS SELECT 1 AS n");

        TestNode node = cluster.node(2, "recovery_min_apply_delay = 1h", "priority = 0");
        cluster.startClone(node, new CloneOptions(true, true, CloneOptions.ExternalFiles.PGDATA));
        cluster.await(2, TestCluster::streams);

        assertThat(node.server.dataDirectory().resolve("pg_hba.conf"))
                .hasSameTextualContentAs(
                        primary.server.dataDirectory().resolveSibling("etc").resolve("pg_hba.conf"));
        assertThat(node.server.query("SHOW hba_file"))
                .isEqualTo(node.server.dataDirectory().resolve("pg_hba.conf").toString());
        awaitDelayedRow(primary, node);
        assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("1");
    }

    /// The copy is as large as the primary and would leave no disk space for the next attempt.
    @Test
    @Tag("agent-long")
    void removesCloneThatCannotBeCompleted(TestCluster cluster) throws Exception {
        TestNode primary = cluster.primaryWithExternalHbaFile(1);
        Path etc = primary.server.dataDirectory().resolveSibling("etc");
        Files.setPosixFilePermissions(etc, PosixFilePermissions.fromString("r-xr-xr-x"));
        TestNode node = cluster.node(2);
        cluster.startClone(node, new CloneOptions(true, false, CloneOptions.ExternalFiles.SAMEPATH));

        node.awaitLogged("cannot write " + etc.resolve("pg_hba.conf"));
        await("no copy")
                .atMost(Duration.ofSeconds(60))
                .until(() -> !Files.exists(node.server.dataDirectory().resolveSibling("data.pgbaton-clone")));
    }

    /// PostgreSQL starts the WAL receiver only after it has replayed the local WAL, which takes as long as the
    /// delay.
    @Test
    @Tag("agent-long")
    void leavesRestartedDelayedStandbyAlone(TestCluster cluster) throws Exception {
        TestNode primary = cluster.primary(1);
        primary.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        TestNode node = cluster.node(2, "recovery_min_apply_delay = 1h", "priority = 0", "standby_follow_timeout = 3");
        cluster.startClone(node, CloneOptions.NONE);
        cluster.await(2, TestCluster::streams);
        awaitDelayedRow(primary, node);

        node.server.killAll();
        Heartbeat detached = cluster.await(2, CloneTest::runsDetached);
        cluster.await(
                2,
                beat -> runsDetached(beat)
                        && beat.beat().sequence() > detached.beat().sequence() + HEARTBEATS_WHILE_DETACHED);

        assertThat(node.log()).doesNotContain("streaming did not start within");
        assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("1");
        node.set("recovery_min_apply_delay = 0");
        cluster.await(2, TestCluster::streams);
        assertThat(node.server.query("SELECT count(*) FROM t")).isEqualTo("2");
    }

    private static void awaitDelayedRow(TestNode primary, TestNode node) {
        await("the delay")
                .atMost(Duration.ofMinutes(1))
                .until(() -> node.server.query("SHOW recovery_min_apply_delay").equals("1h"));
        primary.server.execute("INSERT INTO t VALUES (2)");
        await("the row received")
                .atMost(Duration.ofMinutes(1))
                .until(() -> node.server
                        .query("SELECT pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn()")
                        .equals("t"));
    }

    private static boolean runsDetached(Heartbeat beat) {
        return beat.server().state() == ServerState.RUNNING && !TestCluster.streams(beat);
    }

    private static boolean isHalfWay(Heartbeat beat) {
        Copying copying = beat.server().copying();
        return copying != null
                && beat.server().state() == ServerState.REBUILDING
                && copying.copiedBytes() > 0
                && copying.copiedBytes() < copying.totalBytes()
                && copying.bytesPerSecond() > 0;
    }

    private static TestNode nodeWithRequestedClone(TestCluster cluster, int number, String... settings) {
        TestNode node = cluster.node(number, settings);
        cluster.startClone(node, CloneOptions.NONE);
        return node;
    }

    /// Makes the data directory a symlink to a directory whose parent the server's user cannot write to.
    private static Path fixedDirectory(TestNode node) throws IOException {
        Path data = node.server.dataDirectory().resolveSibling("mount").resolve("data");
        Files.createDirectories(data);
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        OsUser.forServers().own(data);
        Files.setPosixFilePermissions(data.getParent(), PosixFilePermissions.fromString("r-xr-xr-x"));
        Files.createSymbolicLink(node.server.dataDirectory(), data);
        return data;
    }

    /// Returns the base backup process that writes to `copy`, once it has copied `megabytes`.
    private static ProcessHandle copying(Path copy, int megabytes) {
        return copying(copy, copy, megabytes);
    }

    private static ProcessHandle copying(Path copy, Path filled, int megabytes) {
        await("a base backup in progress")
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> Files.isDirectory(filled) && sizeOf(filled) > megabytes * 1_000_000L);
        return ProcessHandle.allProcesses()
                .filter(process -> Arrays.asList(process.info().arguments().orElse(new String[0]))
                        .contains(copy.toString()))
                .findFirst()
                .orElseThrow();
    }

    private static long sizeOf(Path root) {
        ExternalCommand.Result result =
                ExternalCommand.tryToRun(Duration.ofSeconds(10), List.of("du", "-sb", root.toString()));
        return result.output().isBlank()
                ? 0
                : Long.parseLong(result.output().lines().toList().getLast().split("\\s", 2)[0]);
    }

    /// Returns PostgreSQL's output when it is started manually in `directory`.
    private static String startManually(TestNode node, Path directory)
            throws IOException, InterruptedException, TimeoutException {
        Process started = new ProcessBuilder(node.server
                        .user()
                        .command(List.of(node.server.binaries().program("postgres"), "-D", directory.toString())))
                .redirectErrorStream(true)
                .directory(node.stateDirectory().toFile())
                .start();
        if (!started.waitFor(30, TimeUnit.SECONDS)) {
            started.destroyForcibly();
            throw new TimeoutException("A server unexpectedly started in " + directory);
        }
        return new String(started.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
    }
}
