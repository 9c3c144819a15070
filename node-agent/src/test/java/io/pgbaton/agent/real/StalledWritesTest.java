package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.process.Signal;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A server that responds to every query but cannot commit.
@RealCluster
@Tag("agent")
class StalledWritesTest {

    @Test
    void killsPrimaryWithStalledCommitsAndReleasesTerm(TestCluster cluster) throws Exception {
        TestNode first = cluster.primary(1, "write_timeout = 1s");
        // between writes, the probe's last query is the one that looks for sessions waiting for standbys
        String prober = "SELECT pid FROM pg_stat_activity WHERE (query LIKE '%pg_logical_emit_message%'"
                + " OR query LIKE '%wait_event = ''SyncRep''%') AND pid <> pg_backend_pid()";
        Awaitility.await("the write probe")
                .atMost(Duration.ofSeconds(30))
                .until(() -> !first.server
                        .query("SELECT count(*) FROM (" + prober + ") AS p")
                        .equals("0"));
        assertThat(cluster.last(1).servesAs(Role.PRIMARY)).isTrue();

        // the probe's commit never completes, as on an unresponsive disk
        String pid = first.server.query(prober);
        Signal.STOP.sendTo(Long.parseLong(pid));

        cluster.await(1, beat -> beat.releases(new Term(1)));
        assertThat(cluster.awaitEvent(1, EventKind.SERVER_DOWN).data())
                .containsEntry("reason", Reason.STORAGE_STALLED.name());
        Awaitility.await("the stopped backend to exit")
                .atMost(Duration.ofSeconds(30))
                .until(() -> ProcessHandle.of(Long.parseLong(pid)).isEmpty());
    }
}
