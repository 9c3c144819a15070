package io.pgbaton.failover.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.failover.run.Inbound;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EarlierPositionsTest {

    private final EarlierPositions positions = new EarlierPositions();

    /// A position of 0 stands for a server that is down.
    private static Heartbeat heartbeat(String boot, long position) {
        Heartbeat.Wal wal =
                position == 0 ? null : new Heartbeat.Wal(new Timeline(1), new Lsn(position), null, null, null, null);
        return new Heartbeat(
                new ClusterId("orders"),
                new NodeId(1),
                new Heartbeat.Beat(boot, position + 1, 500),
                new Heartbeat.Standing(Term.NONE, Term.NONE, Term.NONE, 1),
                new Heartbeat.Server(ServerState.RUNNING, Role.PRIMARY, new SystemId("7"), wal, null, null, null),
                null);
    }

    @Test
    void returnsLastPositionOfEachAgentOnceLive() {
        Stream.of(heartbeat("a", 10), heartbeat("b", 5), heartbeat("a", 20), heartbeat("a", 0))
                .forEach(each -> positions.add(3, each));

        assertThat(positions.take(List.of(), List.of(3))).isEmpty();
        assertThat(positions.take(List.of(3), List.of(3)))
                .containsExactly(
                        new Inbound.PositionIn(3, heartbeat("b", 5)), new Inbound.PositionIn(3, heartbeat("a", 20)));
        assertThat(positions.take(List.of(3), List.of(3))).isEmpty();
    }
}
