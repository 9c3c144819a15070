package io.pgbaton.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.agent.state.GuardFence;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests agent supervision and lease handling in the guard, with a stub agent and no PostgreSQL server.
@Tag("agent")
class GuardTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final TestGuard guard = new TestGuard();

    @AfterEach
    void tearDown() {
        guard.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    void restartsKilledAgent(String shell) {
        guard.start(shell);
        ProcessId first = guard.awaitAgent();
        assertThat(guard.logged()).contains("of -f " + guard.configuration());

        Signal.KILL.sendTo(first.pid());
        ProcessId second = guard.awaitAgentOtherThan(first);
        Signal.KILL.sendTo(second.pid());
        guard.awaitAgentOtherThan(second);
        await().atMost(TIMEOUT).until(() -> guard.logged().contains("in 500 ms"));
    }

    @Test
    void raisesPrioritiesIfPermitted() throws IOException {
        guard.start("dash");
        String nice = mayRaisePriority() ? "-15" : "0";
        assertThat(niceOf(guard.awaitAgent().pid())).isEqualTo(nice);
        assertThat(niceOf(guard.pid())).isEqualTo(nice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    void raisesPriorityOfItsSessionWhileAnAgentRestarts(String shell) throws IOException {
        assumeAutogroups();
        guard.start("setsid", shell);
        ProcessId first = guard.awaitAgent();
        assertThat(autogroup()).endsWith("nice 0");

        Signal.KILL.sendTo(first.pid());
        await().atMost(TIMEOUT).until(() -> autogroup().endsWith("nice -15"));
        await().atMost(TIMEOUT).until(() -> autogroup().endsWith("nice 0"));
    }

    @Test
    void keepsPriorityOfASessionThatItDoesNotLead() throws IOException {
        assumeAutogroups();
        guard.start("setsid", "sh", "-c", "dash \"$@\"; exit", "sh");
        ProcessId first = guard.awaitAgent();

        Signal.KILL.sendTo(first.pid());
        guard.awaitAgentOtherThan(first);
        assertThat(autogroup()).endsWith("nice 0");
    }

    private static void assumeAutogroups() {
        assumeTrue(
                Files.exists(Path.of("/proc/self/autogroup")) && mayRaisePriority(),
                "requires autogroup scheduling and permission to raise priorities");
    }

    private String autogroup() throws IOException {
        return Files.readString(Path.of("/proc", Long.toString(guard.pid()), "autogroup"))
                .strip();
    }

    private static boolean mayRaisePriority() {
        return ExternalCommand.tryToRun(TIMEOUT, OsUser.forServers().command(List.of("nice", "-n", "-15", "true")))
                .output()
                .isBlank();
    }

    private static String niceOf(long pid) throws IOException {
        return Files.readString(Path.of("/proc", Long.toString(pid), "stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ", -1)[16];
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    void restartedGuardAdoptsRunningAgent(String shell) {
        guard.start(shell);
        ProcessId agent = guard.awaitAgent();
        long before = guard.pid();

        guard.killGuard();
        assertThat(agent.isAlive()).isTrue();
        guard.start(shell);

        assertThat(guard.pid()).isNotEqualTo(before);
        guard.awaitPolls(2);
        assertThat(guard.agent()).contains(agent);
        Signal.KILL.sendTo(agent.pid());
        guard.awaitAgentOtherThan(agent);
    }

    /// An agent refuses to run if it finds no guard.
    @Test
    void recreatesPidFileAfterStateDirectoryIsDeleted() throws InterruptedException, IOException {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        long before = guard.pid();

        TestDirectories.delete(guard.state());
        Signal.KILL.sendTo(agent.pid());
        guard.awaitAgentOtherThan(agent);

        assertThat(guard.pid()).isEqualTo(before);
        assertSecondGuardRefused();
    }

    @Test
    void refusesSecondGuard() throws InterruptedException, IOException {
        guard.start("dash");
        assertSecondGuardRefused();
    }

    @Test
    void lockingWorksWithoutFlock() throws InterruptedException, IOException {
        Path programs = Files.createDirectory(guard.home().resolve("programs"));
        for (String name : new String[] {
            "dash", "sh", "dirname", "readlink", "id", "mkdir", "ln", "rm", "mv", "sleep", "date", "stat", "sync", "tr"
        }) {
            Files.createSymbolicLink(programs.resolve(name), Path.of("/bin", name));
        }
        String[] withoutFlock = {"env", "PATH=" + programs, "dash"};
        guard.launch(withoutFlock);
        guard.awaitPolls(2);
        ProcessId agent = guard.awaitAgent();
        assertSecondGuardRefused(withoutFlock);

        guard.killGuard();
        guard.launch(withoutFlock);
        guard.awaitPolls(2);
        assertThat(guard.process()).isPresent();
        assertThat(guard.agent()).contains(agent);
    }

    private void assertSecondGuardRefused(String... shell) throws InterruptedException, IOException {
        long before = Files.size(guard.log());
        Process second = guard.launch(shell);
        assertThat(second.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(second.exitValue()).isEqualTo(1);
        assertThat(guard.logged().substring((int) before))
                .isEqualTo("pgbaton-guard: another guard is already running for state_directory " + guard.state()
                        + " (pid " + guard.pid() + ")\n");
    }

    @Test
    void exitsIfAgentRefusesFirstStart() throws IOException, InterruptedException {
        Files.createFile(guard.home().resolve("refuses"));
        Process only = guard.launch("dash");
        assertThat(only.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(only.exitValue()).isEqualTo(1);
        assertThat(guard.logged()).contains("stand-in: refused").doesNotContain("restarting it");
        assertThat(guard.watchdogWrites()).endsWith("V");
    }

    @Test
    void fencesExpiredLeaseEvenWithoutServer() {
        guard.start("dash");
        guard.lease(7, 1_000, 500);
        guard.awaitFenced(7);
        assertThat(guard.data().resolve("standby.signal")).exists();
        // the agent later publishes this line as an event
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(guard.state().resolve("facts"))
                                .content()
                                .matches(
                                        "\\S+ 7 gave up term 7: the lease expired \\d+ ms ago, .*; no postmaster was running\n"));
        // the fenced term never decreases
        guard.lease(5, 1_000, 0);
        await().atMost(TIMEOUT).until(() -> !Files.exists(guard.state().resolve("lease")));
        assertThat(new GuardFence(guard.state()).read().value()).isEqualTo(7);
    }

    /// Simulates a power failure. The lease expired while nothing was running, so the fence precedes the first
    /// agent.
    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    void fencesLeaseThatExpiredWhileStopped(String shell) {
        guard.start(shell);
        ProcessId agent = guard.awaitAgent();
        guard.killGuard();
        Signal.KILL.sendTo(agent.pid());
        await().atMost(TIMEOUT).until(() -> !agent.isAlive());
        guard.lease(7, -5_000, 0);

        guard.start(shell);

        guard.awaitFenced(7);
        guard.awaitAgentOtherThan(agent);
    }

    @Test
    void usesLaterDeadlineOfBothRoutes() {
        guard.start("dash");
        guard.lease(7, -5_000, 60_000);
        guard.awaitPolls(3);
        assertThat(guard.state().resolve("lease")).exists();
        guard.lease(7, -5_000, -4_000);
        guard.awaitFenced(7);
    }

    @Test
    void treatsLeaseFromAnotherBootOrTooLongAsExpired() {
        guard.start("bash");
        long later = TestGuard.uptimeMillis() + 60_000;
        guard.leaseFile("boot=another\nterm=3\nbus=" + later + "\npeer=0\nkill_before=300\ndata_directory="
                + guard.data() + "\n");
        guard.awaitFenced(3);
        guard.lease(4, 900_000, 0);
        guard.awaitFenced(4);
    }

    @Test
    void ignoresMalformedLeaseAndLogsOnce() throws IOException {
        guard.start("dash");
        guard.leaseFile("boot=x\nterm=");
        guard.awaitPolls(3);
        assertThat(guard.state().resolve("fenced")).doesNotExist();
        assertThat(guard.logged()).containsOnlyOnce("not a valid lease for " + guard.data());
        assertThat(Files.readString(guard.state().resolve("lease"))).isEqualTo("boot=x\nterm=");
    }

    @Test
    void doesNotCreateMissingDataDirectory() throws IOException {
        Files.delete(guard.data().resolve("PG_VERSION"));
        guard.start("dash");
        guard.awaitPolls(2);
        assertThat(guard.data()).isEmptyDirectory();
        Files.delete(guard.data());
        guard.lease(9, 500, 0);
        guard.awaitFenced(9);
        assertThat(guard.data()).doesNotExist();
    }

    @Test
    void replacesAgentThatStallsAfterFence() {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        agent.send(Signal.STOP);
        guard.lease(2, 400, 0);
        guard.awaitFenced(2);
        guard.awaitAgentOtherThan(agent);
        assertThat(guard.logged()).contains("unresponsive for 10000 ms");
    }

    @Test
    @Tag("features")
    void stopTerminatesAgentAndDisarmsWatchdog() {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        Signal.TERM.sendTo(guard.pid());
        await("the guard to exit").atMost(TIMEOUT).until(() -> guard.process().isEmpty());
        assertThat(agent.isAlive()).isFalse();
        assertThat(guard.watchdogWrites()).endsWith("V");
        assertThat(guard.state().resolve("guard.pid")).doesNotExist();
    }

    @Test
    void disarmsWatchdogWhileDetached() throws IOException {
        guard.start("dash");
        Path marker = Files.createFile(guard.state().resolve("detached"));
        await().atMost(TIMEOUT).until(() -> guard.watchdogWrites().endsWith("V"));
        Files.delete(marker);
        await().atMost(TIMEOUT).until(() -> guard.watchdogWrites().endsWith("."));
    }
}
