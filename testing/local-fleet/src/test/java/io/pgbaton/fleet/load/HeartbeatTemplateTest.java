package io.pgbaton.fleet.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import org.junit.jupiter.api.Test;

class HeartbeatTemplateTest {

    private static Heartbeat heartbeat(long sequence, Lsn end) {
        return new Heartbeat(
                new ClusterId("orders"),
                new NodeId(2),
                new Heartbeat.Beat("a/0/0", sequence, 500),
                new Heartbeat.Standing(Term.NONE, Term.NONE, Term.NONE, 1),
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        null,
                        new Heartbeat.Wal(new Timeline(1), null, end, end, end),
                        null));
    }

    @Test
    void producesTheBytesOfARealHeartbeat() {
        Lsn later = new Lsn(0xAB_0000_1000L);

        assertThat(new HeartbeatTemplate(heartbeat(1, new Lsn(0)), new Lsn(0)).with(1_234, later))
                .isEqualTo(JsonCodec.write(heartbeat(1_234, later)));
    }
}
