package io.pgbaton.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerProblem;
import io.pgbaton.agent.health.ServerProblemDetector;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.WriteProbe;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each fact produces one event, regardless of how often it is observed and across agent restarts.
class ServerEventsTest {

    @TempDir
    private Path state;

    private final List<String> emitted = new ArrayList<>();
    private Optional<WriteProbe.Refused> refused = Optional.empty();
    private Map<String, Long> unused = Map.of();
    private Map<String, NodeId> members = Map.of("n2", new NodeId(2), "n3", new NodeId(3));
    private Map<String, String> data = Map.of();
    private int described;
    private long now;
    private boolean active = true;
    private boolean leaseExpired;
    private Optional<ServerProblem> storage = Optional.empty();

    private final Events events = new Events() {
        @Override
        public void emit(EventKind kind, Content said) {
            emitted.add(kind.wireName() + " " + said.details());
            data = said.data();
        }

        @Override
        public void emit(EventKind kind, String occurrence, Content said) {
            emit(kind, said);
        }
    };

    private ServerEvents agent() {
        ServerProblemDetector troubles = new ServerProblemDetector(
                new ServerProblemDetector.Sources(
                        Optional::empty,
                        Optional::empty,
                        () -> false,
                        () -> false,
                        () -> refused,
                        Optional::empty,
                        () -> storage,
                        _ -> Optional.empty()),
                () -> false);
        return new ServerEvents(
                events,
                troubles,
                new ServerEvents.Sources(
                        () -> active,
                        ReportedState.storeIn(state),
                        new GuardJournal(state, () -> true),
                        () -> members,
                        () -> unused,
                        () -> described++),
                () -> leaseExpired);
    }

    private List<String> observe(ServerEvents serverEvents, Observation seen) {
        emitted.clear();
        serverEvents.publish(seen, now);
        return List.copyOf(emitted);
    }

    private static Observation primary(String... attached) {
        Heartbeat.Wal wal = new Heartbeat.Wal(new Timeline(1), new Lsn(100), new Lsn(100), null, null);
        ServerStatus status = new ServerStatus(
                Role.PRIMARY,
                150_004,
                wal,
                new ServerStatus.Receiver("", null, null, null, null, false, null, null, false),
                List.of(attached),
                "");
        return new Observation(ServerState.RUNNING, Role.PRIMARY, null, status, null);
    }

    private static Observation crashed() {
        return new Observation(ServerState.CRASHED, Role.PRIMARY, null, null, null);
    }

    @Test
    void restartedAgentDoesNotRepeatEvents() {
        refused = Optional.of(new WriteProbe.Refused("58030", "could not write"));
        assertThat(observe(agent(), primary()))
                .containsExactly("server_up PostgreSQL is running as PRIMARY", "server_degraded could not write");

        assertThat(observe(agent(), primary())).isEmpty();
        assertThat(observe(agent(), crashed())).singleElement().asString().startsWith("server_down ");
        assertThat(observe(agent(), crashed())).isEmpty();
    }

    @Test
    void reportsServerUpOnlyAfterServerWasDown() {
        ServerEvents serverEvents = agent();
        observe(serverEvents, primary());
        Observation starting = new Observation(ServerState.STARTING, Role.PRIMARY, null, null, null);
        assertThat(observe(serverEvents, starting)).isEmpty();
        assertThat(observe(serverEvents, primary())).isEmpty();

        observe(serverEvents, crashed());
        observe(serverEvents, starting);
        assertThat(observe(serverEvents, primary())).containsExactly("server_up PostgreSQL is running as PRIMARY");
    }

    @Test
    void reportsServerUpOnceDuringARejoin() {
        Observation standby = new Observation(ServerState.RUNNING, Role.STANDBY, null, null, null);
        Observation rebuilding = new Observation(ServerState.REBUILDING, null, null, null, null);
        ServerEvents serverEvents = agent();
        assertThat(observe(serverEvents, standby)).containsExactly("server_up PostgreSQL is running as STANDBY");
        observe(serverEvents, rebuilding);
        assertThat(observe(serverEvents, standby)).isEmpty();

        observe(serverEvents, crashed());
        observe(serverEvents, rebuilding);
        assertThat(observe(serverEvents, standby)).containsExactly("server_up PostgreSQL is running as STANDBY");
    }

    @Test
    void reportsFlappingProblemOnceUntilItStaysResolved() {
        ServerEvents serverEvents = agent();
        observe(serverEvents, primary());
        for (int time = 0; time < 5; time++) {
            refused = Optional.of(new WriteProbe.Refused("58030", "could not write"));
            assertThat(observe(serverEvents, primary())).hasSize(time == 0 ? 1 : 0);
            refused = Optional.empty();
            now += ServerEvents.RESOLVE_AFTER_MILLIS / 2;
            assertThat(observe(serverEvents, primary())).isEmpty();
        }
        now += ServerEvents.RESOLVE_AFTER_MILLIS;
        assertThat(observe(serverEvents, primary()))
                .containsExactly("server_restored Resolved: " + Reason.WRITE_REFUSED.meaning());
        assertThat(observe(serverEvents, primary())).isEmpty();
    }

    @Test
    void secondAgentReportsNothingUntilItIsActive() throws Exception {
        observe(agent(), primary());
        active = false;
        refused = Optional.of(new WriteProbe.Refused("58030", "could not write"));
        unused = Map.of("sub1", 48L << 20);
        Files.writeString(state.resolve("facts"), "b:1 0 killed the server (pid 9): it was writable without a lease\n");
        ServerEvents second = agent();

        assertThat(observe(second, primary("n2:streaming"))).isEmpty();
        assertThat(observe(second, primary("n3:streaming"))).isEmpty();
        assertThat(observe(second, crashed())).isEmpty();
        assertThat(second.condition()).isNotNull();

        active = true;
        assertThat(observe(second, crashed()))
                .hasSize(3)
                .anyMatch(emitted -> emitted.startsWith("node_fenced "))
                .anyMatch(emitted -> emitted.startsWith("server_down "));
    }

    @Test
    void powerLossIsNotReportedAsAFence() {
        ServerEvents running = agent();
        observe(running, primary());
        leaseExpired = true;
        assertThat(observe(running, crashed())).singleElement().asString().contains("was stopped by pgbaton");

        observe(running, primary());
        assertThat(observe(agent(), crashed())).singleElement().asString().contains("PostgreSQL crashed");
    }

    @Test
    void describesTheStorageOfACrashedServer() {
        ServerEvents serverEvents = agent();
        observe(serverEvents, crashed());
        assertThat(serverEvents.condition()).isNull();

        storage = Optional.of(new ServerProblem(Reason.READ_ONLY_FILE_SYSTEM, "read-only"));
        observe(serverEvents, crashed());
        assertThat(serverEvents.condition())
                .extracting(NodeDescribed.Condition::trouble)
                .isEqualTo(Reason.READ_ONLY_FILE_SYSTEM);
    }

    @Test
    void reportsOnlyClusterMembersAsChildNodes() {
        ServerEvents serverEvents = agent();
        observe(serverEvents, primary("n2:streaming"));

        assertThat(observe(
                        serverEvents,
                        primary(
                                "n2:streaming",
                                "pg_basebackup:backup",
                                "pg_basebackup:streaming",
                                "pg_receivewal:streaming",
                                "sub1:streaming",
                                "pgbaton-backup:streaming")))
                .isEmpty();
        assertThat(observe(serverEvents, primary("n2:streaming", "n3:streaming")))
                .containsExactly("child_node_new_connect standby n3 connected");
        assertThat(observe(serverEvents, primary("n3:streaming")))
                .containsExactly("child_node_disconnect standby n2 disconnected");
        assertThat(observe(serverEvents, primary("n2:streaming", "n3:streaming")))
                .containsExactly("child_node_reconnect standby n2 reconnected");
    }

    @Test
    void reportsChildNodeIdAndIgnoresUnregisteredNode() {
        ServerEvents serverEvents = agent();
        observe(serverEvents, primary("n2:streaming", "n3:streaming"));

        observe(serverEvents, primary("n2:streaming"));
        assertThat(data).containsEntry("standby_node", "3");

        members = Map.of("n3", new NodeId(3));
        assertThat(observe(serverEvents, primary())).isEmpty();
    }

    @Test
    void reportsGuardActions() throws Exception {
        Files.writeString(state.resolve("facts"), "b:1 0 killed the server (pid 9): it was writable without a lease\n");

        assertThat(observe(agent(), crashed()))
                .containsExactly("node_fenced The guard killed the server (pid 9): it was writable without a lease");
    }

    @Test
    void reportsUnusedSlotOnceWithSizeAndRemedy() {
        ServerEvents serverEvents = agent();
        observe(serverEvents, primary());
        unused = Map.of("sub1", 48L << 20);

        assertThat(observe(serverEvents, primary()))
                .singleElement()
                .asString()
                .startsWith(
                        "server_degraded Unused replication slot sub1 retains 50331648 bytes of WAL on this standby")
                .contains("SELECT pg_drop_replication_slot('sub1')");
        assertThat(described).isEqualTo(1);
        unused = Map.of("sub1", 64L << 20);
        assertThat(observe(agent(), primary())).isEmpty();
        assertThat(serverEvents.condition()).isNotNull();
        unused = Map.of();
        assertThat(observe(agent(), primary()))
                .singleElement()
                .asString()
                .startsWith("server_restored Resolved: unused replication slot sub1");
    }
}
