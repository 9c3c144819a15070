package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// PostgreSQL stops replay on a standby with lower limits than its primary, and cannot promote it until they are
/// raised.
@RealCluster
@Tag("agent")
class LowSettingsTest {

    private static final String TOO_LOW = "max_connections is 100 on this standby but 120 on its primary";

    @Test
    void reportsStandbyWithLowSettingsAndRaisesThemForPromotion(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        first.server.execute("ALTER SYSTEM SET max_connections = 120");
        cluster.crashPostmaster(first);
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        cluster.freeze(true, 2);
        cluster.promote(1, null);

        Heartbeat heartbeat = cluster.await(2, beat -> TestCluster.replayBlocker(beat) != null);
        assertThat(TestCluster.replayBlocker(heartbeat)).contains(TOO_LOW);
        assertThat(cluster.awaitEvent(2, EventKind.SERVER_DEGRADED).details()).contains(TOO_LOW);
        assertThat(cluster.events(2, EventKind.SERVER_DEGRADED)
                        .getLast()
                        .outcome()
                        .data())
                .containsEntry("reason", Reason.REPLICATION_STALLED.name());

        first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        cluster.await(2, beat -> received(beat).equals(written(cluster.last(1))));
        cluster.crashPostmaster(first);
        FreezeAnswer answer = cluster.freeze(true, 2).stream()
                .filter(one -> one.node().equals(second.id))
                .findFirst()
                .orElseThrow();
        FreezeAnswer.Position end = Objects.requireNonNull(answer.position());
        assertThat(end.replayBlockedBy()).contains(TOO_LOW);
        assertThat(end.leftToReplay()).isPositive();
        cluster.promote(2, null);

        assertThat(second.server.query("SHOW max_connections")).isEqualTo("120");
        assertThat(second.server.query("SELECT n FROM t")).isEqualTo("1");
        assertThat(cluster.events(2, EventKind.PROMOTE_ERROR)).isEmpty();
    }

    private static String received(Heartbeat beat) {
        Heartbeat.Wal wal = beat.server().wal();
        return wal == null ? "nothing" : String.valueOf(wal.received());
    }

    private static String written(Heartbeat beat) {
        Heartbeat.Wal wal = beat.server().wal();
        return wal == null ? "unknown" : String.valueOf(wal.written());
    }
}
