package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sends HUP to the guard of a primary. A new agent takes over the lease without any interruption.
@RealCluster
@Tag("features")
class ReloadTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int BUSY_PROCESSES = 4;

    @Test
    void primaryKeepsLeaseAndServerDuringReloadOnBusyHost(TestCluster cluster) throws Exception {
        TestNode node = cluster.primary(1, "guard = on");
        node.server.execute("CREATE TABLE t (n bigint)");
        long postmaster = node.postmasterPid();
        Writer writer = Writer.into(node);

        List<Process> busy = busyProcesses();
        try {
            for (String name : List.of("renamed", "again")) {
                node.rename(name);
                String before = bootIdOf(cluster);
                reload(node);
                cluster.await(
                        1,
                        beat -> !beat.beat().boot().equals(before)
                                && beat.servesAs(Role.PRIMARY)
                                && beat.server().wal() != null);
                await().atMost(TIMEOUT)
                        .until(() -> cluster.described(1)
                                .filter(described -> described.profile().name().equals(name))
                                .isPresent());
            }
        } finally {
            busy.forEach(Process::destroyForcibly);
        }
        assertInvalidFileIsNotReloaded(cluster, node);
        assertOldAgentStaysIfNewOneIsKilled(cluster, node);

        writer.awaitMore(10);
        assertThat(node.postmasterPid()).isEqualTo(postmaster);
        assertThat(cluster.last(1).standing().fenced()).isEqualTo(Term.NONE);
        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
        assertThat(node.log()).doesNotContainPattern("Lost the .* route for renewing the lease of term 1");
    }

    private static void assertInvalidFileIsNotReloaded(TestCluster cluster, TestNode node) {
        String before = bootIdOf(cluster);
        node.reconfigure("lease", "soon");
        reload(node);
        node.awaitLogged("pgbaton-agent: Failed to reload: ");
        // the new agent logs the error before it exits
        await().atMost(TIMEOUT).until(() -> nextAgent(node).isEmpty());
        node.reconfigure("lease", "3s");
        assertThat(bootIdOf(cluster)).isEqualTo(before);
    }

    private static void assertOldAgentStaysIfNewOneIsKilled(TestCluster cluster, TestNode node) {
        String before = bootIdOf(cluster);
        reload(node);
        await().atMost(TIMEOUT)
                .until(() -> nextAgent(node), Optional::isPresent)
                .orElseThrow()
                .send(Signal.KILL);
        node.awaitLogged("Failed to reload: the new agent");
        assertThat(bootIdOf(cluster)).isEqualTo(before);
    }

    private static Optional<ProcessId> nextAgent(TestNode node) {
        return ProcessId.in(node.stateDirectory().resolve("agent.next"));
    }

    private static String bootIdOf(TestCluster cluster) {
        return cluster.last(1).beat().boot();
    }

    private static void reload(TestNode node) {
        Signal.HUP.sendTo(node.agentPid());
    }

    private static List<Process> busyProcesses() throws IOException {
        List<Process> busy = new ArrayList<>();
        for (int i = 0; i < BUSY_PROCESSES; i++) {
            busy.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
        }
        return busy;
    }
}
