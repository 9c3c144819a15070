package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class SafetyTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void primaryWritesWhileAgentIsKilledOrStoppedAndIsFencedWhenReplaced(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1, "lease = 20s");
        cluster.standby(2, "lease = 20s");
        first.server.execute("CREATE TABLE written (n int)");
        assertThat(Files.exists(first.server.dataDirectory().resolve("standby.signal")))
                .isTrue();
        // Rule F3: a standby that is in contact with the primary makes no promise.
        Term next = cluster.openElection(false);
        await().atMost(TIMEOUT).until(() -> !cluster.alive(next).isEmpty());
        assertThat(cluster.promises(next)).isEmpty();

        String killed = cluster.last(1).beat().boot();
        first.killAgent();
        first.server.execute("CREATE TABLE t (n int)");
        first.startAgent();
        // Rule L7: an agent that restarts within the lease resumes it.
        first.awaitLogged("Resuming the lease of term 1");
        cluster.await(
                1,
                beat -> !beat.beat().boot().equals(killed)
                        && beat.servesAs(Role.PRIMARY)
                        && beat.standing().term().value() == 1);
        // Rule V2: the first heartbeat renews the lease without waiting for SQL, and reports the correct role.
        assertThat(cluster.firstOfRun(1).servesAs(Role.PRIMARY)).isTrue();

        // Rule F8: another node is the primary, and this server is still writable.
        Signal.STOP.sendTo(first.agentPid());
        cluster.promote(2, null);
        Signal.CONT.sendTo(first.agentPid());
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.awaitFollowing(1);
        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isNotEmpty();
    }

    @Test
    void releasesTermWhenPrimaryWithMovedDirectoryExits(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1);
        long postmaster = first.postmasterPid();
        Path data = first.server.dataDirectory();
        Files.move(data, data.resolveSibling("aside"));
        // the server may have exited already at a checkpoint, which needs the old path
        ProcessHandle.of(postmaster).ifPresent(ProcessHandle::destroyForcibly);
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.await(1, beat -> beat.server().state() == ServerState.NO_DATA);
    }

    @Test
    void killsHungPrimaryAndReleasesTerm(TestCluster cluster) {
        TestNode first = cluster.primary(1, "hang_timeout = 1s");
        first.server.pause();
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        cluster.awaitEvent(1, EventKind.SERVER_DOWN);
    }

    @Test
    void killsPrimaryWithStoppedPostmasterAndReleasesTerm(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1, "hang_timeout = 1s");
        // open sessions keep responding
        Signal.STOP.sendTo(first.postmasterPid());
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
    }

    @Test
    void checkpointFailsOnlyWithoutProgressAndLeavesNoSession(TestCluster cluster) {
        TestNode primary = cluster.primary(1, "shutdown_check_timeout = 5");
        cluster.serve(primary, ServiceAction.CHECKPOINT);
        assertThat(cluster.awaitEvent(1, EventKind.NODE_SERVICE).details()).endsWith("checkpoint completed");

        Signal.STOP.sendTo(primary.server.processes().withTitle("checkpointer"));
        cluster.serve(primary, ServiceAction.CHECKPOINT);

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(cluster.events(1, EventKind.NODE_SERVICE)
                            .getLast()
                            .outcome()
                            .details())
                    .endsWith("the checkpointer made no progress for 5 s");
            assertThat(primary.server.query("SELECT count(*) FROM pg_stat_activity WHERE query = 'CHECKPOINT'"))
                    .isEqualTo("0");
        });
    }
}
