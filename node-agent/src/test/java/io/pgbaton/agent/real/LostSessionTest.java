package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.process.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class LostSessionTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String AGENT_SESSIONS = " FROM pg_stat_activity WHERE application_name = 'pgbaton-agent'";

    /// Terminating the agent's sessions during a promotion does not mean that the server has failed.
    @Test
    void failoverSurvivesPausedReplayAndLossOfRequestingSession(TestCluster cluster) throws Exception {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        freezeWithPausedReplay(cluster, first, second);
        second.server.execute("SELECT pg_wal_replay_resume()");
        cluster.crashPostmaster(first);
        // while stopped, the startup process replays nothing and does not see the promotion request
        long startup = second.pidOf("startup");
        Signal.STOP.sendTo(startup);
        long postmaster = second.postmasterPid();
        cluster.choose(2, null);
        Path promoteFile = second.server.dataDirectory().resolve("promote");
        await("pg_promote").atMost(TIMEOUT).until(() -> Files.exists(promoteFile));

        String now = second.server.query("SELECT clock_timestamp()");
        second.server.execute("SELECT pg_terminate_backend(pid)" + AGENT_SESSIONS);
        await("new sessions")
                .atMost(TIMEOUT)
                .until(() -> !second.server
                        .query("SELECT count(*)" + AGENT_SESSIONS + " AND backend_start > '" + now + "'")
                        .equals("0"));
        Signal.CONT.sendTo(startup);

        cluster.await(
                2, beat -> beat.servesAs(Role.PRIMARY) && beat.standing().term().equals(new Term(2)));
        assertThat(second.postmasterPid()).isEqualTo(postmaster);
        assertThat(cluster.events(2, EventKind.PROMOTE_ERROR)).isEmpty();
    }

    /// While replay is paused, the WAL receiver ignores a configuration change and keeps receiving.
    private static void freezeWithPausedReplay(TestCluster cluster, TestNode first, TestNode second) {
        second.server.execute("SELECT pg_wal_replay_pause()");
        first.server.execute("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n");
        second.awaitValue(
                "SELECT count(*) FROM pg_stat_wal_receiver"
                        + " WHERE pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn()",
                "1");

        cluster.freeze(second);
        assertThat(second.server.query("SELECT count(*) FROM pg_stat_wal_receiver"))
                .isEqualTo("0");
    }
}
