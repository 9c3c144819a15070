package io.pgbaton.contracts.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RoutineHeartbeatParserTest {

    static Stream<Heartbeat> heartbeats() {
        Lsn position = new Lsn(0x1A_0000_00F0L);
        return Stream.of(
                heartbeat(
                        Role.PRIMARY,
                        new Heartbeat.Wal(new Timeline(3), position, new Lsn(7), null, null),
                        new Heartbeat.Replication(null, null, null, null, List.of("n2:streaming", "n3:catchup"))),
                heartbeat(
                        Role.PRIMARY,
                        new Heartbeat.Wal(new Timeline(3), position, position, null, null),
                        new Heartbeat.Replication(null, null, null, null, List.of())),
                heartbeat(
                        Role.STANDBY,
                        new Heartbeat.Wal(new Timeline(3), null, position, new Lsn(-1), new Lsn(0)),
                        new Heartbeat.Replication(new NodeId(1), "streaming", 0L, 120L, List.of("n4:streaming"))));
    }

    private static Heartbeat heartbeat(Role role, Heartbeat.Wal wal, Heartbeat.Replication replication) {
        return new Heartbeat(
                new ClusterId("orders"),
                new NodeId(2),
                new Heartbeat.Beat("a/1/b", 70, 500),
                new Heartbeat.Standing(new Term(3), new Term(4), Term.NONE, 12),
                new Heartbeat.Server(ServerState.RUNNING, role, new SystemId("7301234567890123456"), wal, replication));
    }

    @ParameterizedTest
    @MethodSource("heartbeats")
    void parsesWhatAgentsWrite(Heartbeat heartbeat) {
        assertThat(RoutineHeartbeatParser.parse(JsonCodec.write(heartbeat))).contains(heartbeat);
    }

    @ParameterizedTest
    @MethodSource("heartbeats")
    void declinesEditedInputOrAgreesWithJackson(Heartbeat heartbeat) {
        Random random = new Random(31);
        String alphabet = "{}[],:\"\\/ -.019aFe\n\177é";
        String json = new String(JsonCodec.write(heartbeat), StandardCharsets.UTF_8);
        int accepted = 0;
        for (int round = 0; round < 30_000; round++) {
            int at = random.nextInt(json.length());
            String inserted = Character.toString(alphabet.charAt(random.nextInt(alphabet.length())))
                    .repeat(random.nextInt(random.nextBoolean() ? 2 : 24));
            String edited = new StringBuilder(json)
                    .replace(at, at + random.nextInt(3), inserted)
                    .toString();
            Optional<Heartbeat> parsed = RoutineHeartbeatParser.parse(edited.getBytes(StandardCharsets.UTF_8));
            if (parsed.isPresent()) {
                accepted++;
                // the leading space sends the input to Jackson
                assertThat(JsonCodec.read((" " + edited).getBytes(StandardCharsets.UTF_8), Report.class))
                        .as(edited)
                        .isEqualTo(new JsonCodec.Known<Report>(parsed.get()));
            }
            assertThat(RoutineHeartbeatParser.parse(json.substring(0, at).getBytes(StandardCharsets.UTF_8)))
                    .isEmpty();
        }
        assertThat(accepted).isGreaterThan(1_000);
    }
}
