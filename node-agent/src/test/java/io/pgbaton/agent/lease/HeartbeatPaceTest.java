package io.pgbaton.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeartbeatPaceTest {

    private static final Grants GRANTED = new Grants(10_000, 13_030);

    private final HeartbeatPace pace = pace(3_000, 500);

    private static HeartbeatPace pace(long lease, long heartbeat) {
        return new HeartbeatPace(LeaseRules.of(Duration.ofMillis(lease), Duration.ofMillis(heartbeat)));
    }

    private static Heartbeat.Server server(Role role, String receiver, long position) {
        Lsn lsn = new Lsn(position);
        return new Heartbeat.Server(
                ServerState.RUNNING,
                role,
                null,
                new Heartbeat.Wal(new Timeline(1), null, lsn, lsn, lsn),
                new Heartbeat.Replication(new NodeId(1), receiver, 0L, 0L, List.of()));
    }

    private static Heartbeat heartbeat(long interval, long view, long position) {
        return new Heartbeat(
                new ClusterId("orders"),
                new NodeId(2),
                new Heartbeat.Beat("boot", 1, interval),
                new Heartbeat.Standing(new Term(1), new Term(1), Term.NONE, view),
                server(Role.STANDBY, "streaming", position));
    }

    @Test
    void onlyAStreamingStandbyWithRecentGrantRequestsSlowsDown() {
        assertThat(pace.interval(server(Role.STANDBY, "streaming", 0), GRANTED, 10_500))
                .isEqualTo(1_000);
        assertThat(pace.interval(server(Role.STANDBY, "streaming", 0), GRANTED, 11_000))
                .isEqualTo(500);
        assertThat(pace.interval(server(Role.STANDBY, "starting", 0), GRANTED, 10_500))
                .isEqualTo(500);
        assertThat(pace.interval(server(Role.PRIMARY, "streaming", 0), GRANTED, 10_500))
                .isEqualTo(500);
    }

    @Test
    void neverDoublesBeyondASecondOrAThirdOfTheLease() {
        Heartbeat.Server standby = server(Role.STANDBY, "streaming", 0);

        assertThat(pace(1_000, 200).interval(standby, GRANTED, 10_000)).isEqualTo(200);
        assertThat(pace(30_000, 1_000).interval(standby, GRANTED, 10_000)).isEqualTo(1_000);
    }

    @Test
    void skipsOneUnchangedHeartbeatThatItAnnounced() {
        Heartbeat sent = heartbeat(1_000, 4, 0);

        assertThat(pace.maySkip(sent, heartbeat(1_000, 4, 8_192), 510)).isTrue();
        assertThat(pace.maySkip(sent, sent, 990)).isFalse();
        assertThat(pace.maySkip(heartbeat(500, 4, 0), sent, 500)).isFalse();
        assertThat(pace.maySkip(sent, heartbeat(500, 4, 0), 500)).isFalse();
        assertThat(pace.maySkip(sent, heartbeat(1_000, 5, 0), 500)).isFalse();
        assertThat(pace.maySkip(sent, heartbeat(1_000, 4, 1 << 20), 500)).isFalse();
    }
}
