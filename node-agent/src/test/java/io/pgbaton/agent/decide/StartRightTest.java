package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Node 1 was last writable, on timeline 2. Node 3 is a detached standby that follows it.
class StartRightTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # mode              | view     | node 2    | timeline | right
            DETACHED            | detached | following | 2        | WRITABLE
            DETACHED            | detached | waiting   | 1        | WRITABLE
            DETACHED            | detached | waiting   | 2        | UNCONFIRMED
            DETACHED            | detached | silent    | 2        | UNCONFIRMED
            DETACHED            | detached | down      | 2        | UNCONFIRMED
            DETACHED            | detached | managed   | 2        | UNCONFIRMED
            DETACHED            | detached | following | 3        | STANDBY
            DETACHED            | detached | primary   | 2        | STANDBY
            DETACHED            | steady   | following | 2        | UNCONFIRMED
            DETACHED            | removed  | following | 2        | UNCONFIRMED
            DETACHED            | none     | following | 2        | UNCONFIRMED
            MANAGED             | steady   | following | 2        | STANDBY
            PROVISIONAL         | steady   | following | 2        | STANDBY
            WITHOUT_KAFKA       | detached | following | 2        | STANDBY
            EXTERNAL            | none     | following | 2        | STANDBY
            WAITING_FOR_PATRONI | detached | following | 2        | STANDBY
            """)
    void right(NodeMode mode, String view, String second, long timeline, StartRight expected) {
        Map<NodeId, StartRight.Peer> peers = new HashMap<>(Map.of(new NodeId(3), peer("following", 2)));
        if (!second.equals("silent")) {
            peers.put(new NodeId(2), peer(second, timeline));
        }

        assertThat(StartRight.of(
                        new Assignment(mode, AssignmentTest.view(view), new NodeId(1)), new Timeline(2), peers))
                .isEqualTo(expected);
    }

    private static StartRight.Peer peer(String kind, long timeline) {
        Lsn end = new Lsn(1);
        Heartbeat.Server server = new Heartbeat.Server(
                kind.equals("down") ? ServerState.STOPPED : ServerState.RUNNING,
                kind.equals("primary") ? Role.PRIMARY : Role.STANDBY,
                Situations.SYSTEM,
                new Heartbeat.Wal(new Timeline(timeline), null, end, end, end),
                new Heartbeat.Replication(kind.equals("waiting") ? null : new NodeId(1), null, null, null, List.of()));
        Heartbeat.Standing standing = new Heartbeat.Standing(new Term(5), new Term(5), Term.NONE, 3);
        return new StartRight.Peer(
                !kind.equals("managed"),
                new Heartbeat(Situations.CLUSTER, Situations.ME, new Heartbeat.Beat("boot", 1, 500), standing, server));
    }
}
