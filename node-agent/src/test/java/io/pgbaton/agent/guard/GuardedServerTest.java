package io.pgbaton.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.state.GuardFence;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the guard with a real PostgreSQL server that it started (rules L3, L5, L6).
@Tag("agent")
class GuardedServerTest {

    private static final Path DIRECTORY = TestDirectories.temporary("guarded");
    private static final PostgresServer SERVER = PostgresServer.in(DIRECTORY);
    private static final Path BINARIES = SERVER.binaries().directory();
    private static final PostgresPrograms PROGRAMS = new PostgresPrograms(Optional.of(BINARIES), Map.of());

    private final TestGuard guard = new TestGuard(SERVER.dataDirectory());

    @BeforeAll
    static void initialize() {
        SERVER.initdb();
    }

    @AfterAll
    static void remove() {
        SERVER.close();
    }

    @BeforeEach
    void startStandby() {
        guard.start("dash");
        startServer();
    }

    @AfterEach
    void tearDown() {
        guard.close();
        SERVER.killAll();
    }

    @Test
    void leavesServerWithValidLeaseRunning() {
        assertThat(SERVER.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
        becomePrimary(1);
        long postmaster = postmaster();
        eventually("standby.signal back").until(() -> Files.exists(signal()));
        guard.awaitPolls(6);
        assertThat(postmaster()).isEqualTo(postmaster);
        assertThat(guard.state().resolve("fenced")).doesNotExist();
    }

    @Test
    @Tag("features")
    void killsAllProcessesAndStopsCommitsWhenLeaseExpires() throws InterruptedException {
        becomePrimary(4);
        SERVER.execute("CREATE TABLE IF NOT EXISTS t (n bigint)");
        AtomicLong acknowledged = new AtomicLong();

        List<Thread> writers = Stream.generate(
                        () -> Thread.ofPlatform().daemon().start(() -> write(acknowledged)))
                .limit(4)
                .toList();
        eventually("commits").until(() -> acknowledged.get() > 100);

        guard.lease(4, 1_500, 1_000);

        guard.awaitFenced(4);

        assertThat(SERVER.processes().all()).isEmpty();
        assertThat(signal()).exists();
        long acknowledgedThen = acknowledged.get();
        guard.awaitPolls(2);
        assertThat(acknowledged).hasValue(acknowledgedThen);
        for (Thread writer : writers) {
            writer.join(Duration.ofSeconds(30));
            assertThat(writer.isAlive()).isFalse();
        }

        startServer();
        assertThat(SERVER.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
        assertThat(Long.parseLong(SERVER.query("SELECT count(*) FROM t"))).isGreaterThanOrEqualTo(acknowledgedThen);
    }

    @Test
    void killsBackendsThatOutlivePostmaster() throws SQLException {
        becomePrimary(2);
        try (Connection open = DriverManager.getConnection(SERVER.jdbcUrl())) {
            assertThat(open.isValid(10)).isTrue();
            SERVER.pause();
            SERVER.killPostmaster();
            assertThat(SERVER.processes().all()).isNotEmpty();
            guard.lease(2, 400, 0);
            guard.awaitFenced(2);
        }
        assertThat(SERVER.processes().all()).isEmpty();
    }

    /// The server keeps running after the rename, but its pid file is not at the expected path.
    @Test
    void killsPrimaryWhoseDataDirectoryWasRenamed() throws IOException {
        becomePrimary(9);
        eventually("standby.signal back").until(() -> Files.exists(signal()));
        guard.awaitPolls(2);
        // PostgreSQL would exit on its own if a checkpoint failed after the rename
        SERVER.execute("CHECKPOINT");
        Path renamed = guard.data().resolveSibling("aside");
        Files.move(guard.data(), renamed);
        try {
            guard.lease(9, 400, 0);
            guard.awaitFenced(9);
        } finally {
            Files.move(renamed, guard.data());
        }
        assertThat(SERVER.processes().all()).isEmpty();
    }

    @Test
    void killsServerStillInRecovery() {
        guard.lease(3, 400, 0);
        guard.awaitFenced(3);
        assertThat(SERVER.processes().all()).isEmpty();
    }

    @Test
    void killsManuallyPromotedServerOnceArmed() throws IOException {
        // as if pgbaton had never started the server, which could be a primary awaiting adoption
        Files.delete(guard.state().resolve("armed"));
        SERVER.execute("SELECT pg_promote()");
        guard.awaitPolls(4);
        assertThat(SERVER.isRunning()).isTrue();

        Guard.requireRunning(guard.state(), guard.data(), PROGRAMS).arm();
        eventually("the server to exit").until(() -> SERVER.processes().all().isEmpty());
        eventually("the log message").until(() -> guard.logged().contains("writable without a lease"));
        startServer();
        assertThat(SERVER.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
        guard.awaitPolls(4);
        assertThat(SERVER.isRunning()).isTrue();
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void reportsNoKillIfAgentStoppedServerWhileLeaseWasRead() throws IOException, InterruptedException {
        becomePrimary(4);
        guard.awaitPolls(2);
        Path pipe = guard.state().resolve("pipe");
        Path lease = guard.state().resolve("lease");
        assertThat(new ProcessBuilder("mkfifo", "-m", "666", pipe.toString())
                        .start()
                        .waitFor())
                .isZero();
        Files.move(pipe, lease, StandardCopyOption.ATOMIC_MOVE);

        // opens when the guard has seen the writable server and reads the lease
        try (OutputStream _ = Files.newOutputStream(lease)) {
            SERVER.killPostmaster();
            eventually("the server to exit")
                    .until(() -> SERVER.processes().all().isEmpty());
            Files.delete(lease);
        }

        guard.awaitPolls(2);
        assertThat(guard.logged()).doesNotContain("writable without a lease");
    }

    /// L12: a working keeper outlasts any number of reloads, until a new one has renewed the lease.
    @Test
    void replacesKeeperOnlyWithOneThatWorks() throws IOException {
        becomePrimary(4);
        eventually("a keeper").until(guard::keepers, List.of(true)::equals);

        Signal.HUP.sendTo(guard.pid());
        eventually("a second keeper").until(guard::keepers, List.of(true, true)::equals);
        Signal.HUP.sendTo(guard.pid());
        eventually("a third keeper").until(guard::keepers, List.of(true, false, true)::equals);

        Files.createFile(guard.home().resolve("renews"));
        eventually("the first keeper to stop").until(guard::keepers, List.of(false, false, true)::equals);
    }

    /// D2: the lease file is lost, and another primary can be elected when the lease expires.
    @Test
    void killsPrimaryWhoseStateDirectoryIsEmptied() throws IOException {
        becomePrimary(5);
        guard.awaitPolls(2);
        Files.delete(guard.state().resolve("lease"));
        Files.deleteIfExists(guard.state().resolve("armed"));
        eventually("the server to exit").until(() -> SERVER.processes().all().isEmpty());
    }

    @Test
    void serverSurvivesAgentAndGuardRestarts() {
        becomePrimary(6);
        long postmaster = postmaster();
        ProcessId agent = guard.awaitAgent();
        Signal.KILL.sendTo(agent.pid());
        guard.awaitAgentOtherThan(agent);
        guard.killGuard();
        assertThat(postmaster()).isEqualTo(postmaster);

        guard.lease(6, 200, 0);
        guard.start("dash");
        guard.awaitFenced(6);
        assertThat(SERVER.processes().all()).isEmpty();
    }

    @Test
    void stopShutsDownServerCleanlyAndReleasesLease() {
        becomePrimary(8);
        Signal.TERM.sendTo(guard.pid());
        eventually("the guard to exit").until(() -> guard.process().isEmpty());
        assertThat(SERVER.processes().all()).isEmpty();
        assertThat(guard.agent()).isEmpty();
        assertThat(new GuardFence(guard.state()).read().value()).isEqualTo(8);
        assertThat(guard.state().resolve("lease")).doesNotExist();
        assertThat(TestDirectories.lastLinesOf(SERVER.log(), 5)).contains("database system is shut down");
    }

    @Test
    void reportsFailedStartAndSkipsStaleRequest() throws IOException {
        Guard client = Guard.requireRunning(guard.state(), guard.data(), PROGRAMS);
        PostgresPrograms.Result ended =
                client.run(List.of("pg_ctl", "start", "-D", "/nonexistent"), Duration.ofSeconds(30));
        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.lastLine()).contains("/nonexistent");

        Path trace = guard.state().resolve("trace");
        StartRequest stale = new StartRequest(
                1, TestGuard.bootId(), TestGuard.uptimeMillis() - 1, Map.of(), List.of("touch", trace.toString()));
        Files.writeString(guard.state().resolve("start.request"), stale.format());
        eventually("the refusal").until(() -> guard.logged().contains("start request 1 because it is out of date"));
        guard.awaitPolls(2);
        assertThat(trace).doesNotExist();
    }

    private void startServer() {
        // the agent also waits for this, because an unreaped postmaster looks alive to PostgreSQL
        eventually("a free pid").until(GuardedServerTest::isReaped);
        Guard client = Guard.requireRunning(guard.state(), guard.data(), PROGRAMS);
        PostgresPrograms.Result ended = client.run(
                List.of(
                        "pg_ctl",
                        "start",
                        "-w",
                        "-t",
                        "60",
                        "-D",
                        guard.data().toString(),
                        "-l",
                        SERVER.log().toString(),
                        "-o",
                        SERVER.postgresOptions()),
                Duration.ofSeconds(62));
        assertThat(ended.status())
                .as(ended.output() + guard.logged() + TestDirectories.lastLinesOf(SERVER.log(), 20))
                .isZero();
    }

    private static boolean isReaped() {
        try {
            String pid = Files.readAllLines(SERVER.dataDirectory().resolve("postmaster.pid"))
                    .getFirst();
            return !Files.exists(Path.of("/proc", pid.strip()));
        } catch (IOException e) {
            return true;
        }
    }

    /// Writes the lease before promoting, as the agent does (L6).
    private void becomePrimary(long term) {
        guard.lease(term, 60_000, 0);
        Guard.requireRunning(guard.state(), guard.data(), PROGRAMS).wake();
        SERVER.execute("SELECT pg_promote()");
        assertThat(SERVER.query("SELECT pg_is_in_recovery()")).isEqualTo("f");
    }

    private static void write(AtomicLong acknowledged) {
        try (Connection connection = DriverManager.getConnection(SERVER.jdbcUrl());
                Statement statement = connection.createStatement()) {
            while (true) {
                statement.execute("INSERT INTO t VALUES (1)");

                acknowledged.incrementAndGet();
            }
        } catch (SQLException e) {
            // the server is gone
        }
    }

    private long postmaster() {
        return SERVER.processes().postmaster().orElseThrow();
    }

    private Path signal() {
        return SERVER.dataDirectory().resolve("standby.signal");
    }

    private static ConditionFactory eventually(String what) {
        return await(what).atMost(Duration.ofSeconds(60));
    }
}
