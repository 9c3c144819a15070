package io.pgbaton.contracts.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A heartbeat that falls back to the general parser is still read correctly, only several times slower. This test
/// is the only thing that detects a field that was added or moved.
class HeartbeatReaderTest {

    private static final Heartbeat COMPLETE = heartbeat(
            new Heartbeat.Server(
                    ServerState.RUNNING,
                    Role.STANDBY,
                    new SystemId("7301234567890123456"),
                    new Heartbeat.Wal(new Timeline(3), new Lsn(4), new Lsn(3), new Lsn(1L << 40), new Lsn(1)),
                    new Heartbeat.Replication(new NodeId(1), "streaming", 56L, 12L, List.of("n3:streaming"), "a lock"),
                    new Copying(1, 2, 3),
                    1_500L),
            new Heartbeat.Sight(new NodeId(1), 210L));

    private static Heartbeat heartbeat(Heartbeat.Server server, Heartbeat.@Nullable Sight sight) {
        return new Heartbeat(
                new ClusterId("orders"),
                new NodeId(2),
                new Heartbeat.Beat("b", 7, 500),
                new Heartbeat.Standing(new Term(3), new Term(4), new Term(2), 12),
                server,
                sight);
    }

    static List<Heartbeat> heartbeats() {
        Heartbeat.Wal bare = new Heartbeat.Wal(new Timeline(1), null, null, null, null);
        Heartbeat.Replication idle = new Heartbeat.Replication(null, null, null, null, List.of());
        Heartbeat.Replication feeding = new Heartbeat.Replication(null, null, null, null, List.of("a", "b"));
        return List.of(
                COMPLETE,
                heartbeat(new Heartbeat.Server(ServerState.NO_DATA, null, null, null, null), null),
                heartbeat(new Heartbeat.Server(ServerState.RUNNING, Role.PRIMARY, null, bare, feeding), null),
                heartbeat(
                        new Heartbeat.Server(ServerState.RUNNING, Role.STANDBY, null, bare, idle),
                        new Heartbeat.Sight(new NodeId(1), null)));
    }

    @ParameterizedTest
    @MethodSource("heartbeats")
    void fastParserReadsAgentHeartbeats(Heartbeat heartbeat) {
        assertThat(HeartbeatReader.read(JsonCodec.write(heartbeat))).contains(heartbeat);
    }

    @Test
    void corruptInputFallsBackOrMatchesJackson() throws IOException {
        ObjectMapper general = JsonCodec.mapper();
        byte[] written = JsonCodec.write(COMPLETE);
        for (int at = 0; at < written.length; at++) {
            assertThat(HeartbeatReader.read(Arrays.copyOf(written, at))).isEmpty();
            for (char letter : "{}[],:\"\\/ -01aF".toCharArray()) {
                byte[] changed = written.clone();
                changed[at] = (byte) letter;
                Optional<Heartbeat> fast = HeartbeatReader.read(changed);
                if (fast.isPresent()) {
                    assertThat(general.readValue(changed, Report.class)).isEqualTo(fast.get());
                }
            }
        }
    }
}
