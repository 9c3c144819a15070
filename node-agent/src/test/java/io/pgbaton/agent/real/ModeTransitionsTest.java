package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.policy.PolicyDefaults;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each change of mode, with one standby whose host is up and one whose host is down at that moment. The slot `other`
/// does not belong to pgbaton.
@Tag("patroni")
class ModeTransitionsTest {

    private static final String SLOTS =
            "SELECT coalesce(string_agg(slot_name, ',' ORDER BY slot_name), '') FROM pg_replication_slots WHERE NOT temporary";
    private static final String SETTINGS = """
            SELECT coalesce(string_agg(setting, ' ' ORDER BY name), '') FROM pg_settings
             WHERE name IN ('restart_after_crash', 'wal_receiver_timeout') AND sourcefile LIKE '%auto.conf'
            """;
    private static final String IN_RECOVERY = "SELECT pg_is_in_recovery()";
    private static final String WITH_SLOTS = "use_replication_slots = on";
    private static final ClusterPolicy MANAGED = ClusterPolicy.NONE
            .with(new PolicyDefaults(3_000, 0.01, 1 << 20, 0, true))
            .with(ManagedState.NONE.with(new PolicyOverrides(Map.of("permanent_slots", "barman"), null)));

    private final KafkaBroker broker = KafkaBroker.startIn(TestDirectories.temporary("kafka"));
    private final TestCluster cluster = new TestCluster(broker);
    private TestNode primary;
    private TestNode up;
    private TestNode down;

    @AfterEach
    void stop() {
        cluster.close();
        broker.close();
    }

    @BeforeEach
    void start() {
        cluster.policy = MANAGED;
        primary = cluster.primary(1, WITH_SLOTS);
        up = cluster.standby(2, WITH_SLOTS);
        down = cluster.standby(3, WITH_SLOTS);
        List.of(primary, up, down)
                .forEach(node -> node.server.execute("SELECT pg_create_physical_replication_slot('other')"));
        awaitManaged();
    }

    @Test
    void detachAndAttach() throws IOException {
        down.killHost();
        detach(primary, up);
        assertThat(up.server.query(SLOTS))
                .as("before the administrator stops the agent")
                .isEqualTo("other");
        down.startAgent();
        for (TestNode standby : List.of(up, down)) {
            standby.awaitValue(SLOTS, "other");
            standby.awaitValue(SETTINGS, "");
        }
        assertThat(primary.server.query(SLOTS)).isEqualTo("barman,other,repmgr_slot_2,repmgr_slot_3");

        primary.rebootWhileDetached();
        primary.awaitValue(IN_RECOVERY, "f");
        assertThat(primary.server.query("SELECT timeline_id FROM pg_control_checkpoint()"))
                .isEqualTo("2");

        down.killHost();
        cluster.policy = MANAGED;
        cluster.change(1, 1, new Phase.Steady());
        down.startAgent();
        awaitManaged();
        assertThat(List.of(1, 2, 3))
                .allMatch(node ->
                        cluster.events(node, EventKind.SETTING_OVERRULED).isEmpty());
    }

    @Test
    void detachedPrimaryIsReadOnlyWhileAnotherServerIsSilent() throws IOException {
        detach(primary, up, down);
        down.killHost();

        primary.rebootWhileDetached();

        assertThat(cluster.awaitEvent(1, EventKind.AGENT_REFUSED).details()).contains("pg_ctl promote");
        primary.awaitValue(IN_RECOVERY, "t");
        cluster.awaitHeartbeats(1, 10);
        assertThat(primary.get("/primary").statusCode()).isEqualTo(503);
        assertThat(primary.server.query(SLOTS)).isEqualTo("barman,other,repmgr_slot_2,repmgr_slot_3");
        down.rebootWhileDetached();
        primary.awaitValue(IN_RECOVERY, "f");
    }

    @Test
    void replacedPrimaryBootsReadOnlyWithoutItsNetwork() throws IOException {
        detach(primary, up, down);
        primary.killHost();
        up.server.execute("SELECT pg_promote()");
        cluster.policy = MANAGED;
        cluster.change(2, 2, new Phase.Promoting(null, Reason.PRIMARY_REGISTERED, null));
        cluster.decide(new Decision.Promote(cluster.id, cluster.version(), new Term(2), up.id, null));
        cluster.awaitSteady(2, new Term(2));
        cluster.awaitFollowing(3);

        // The old primary can reach neither Kafka nor a peer.
        broker.kill();
        List.of(up, down).forEach(TestNode::killHost);
        primary.rebootWhileDetached();
        primary.awaitValue("SELECT 1", "1");
        assertThat(primary.server.query(IN_RECOVERY)).isEqualTo("t");

        broker.start();
        primary.awaitValue(SETTINGS, "off 3000");
        assertThat(primary.server.query(IN_RECOVERY)).isEqualTo("t");
    }

    @Test
    void demotionAndPromotion() {
        try (PostgresServer source = PostgresServer.in(TestDirectories.temporary("source"))) {
            source.cloneFrom(primary.server);
            source.start();
            List.of(primary, down).forEach(TestNode::killHost);
            cluster.change(2, null, new Phase.Unregistered());
            source.execute("SELECT pg_promote()");
            List<TestNode> nodes = List.of(primary, up, down);
            nodes.forEach(node -> node.configure("external_primary = '" + source.conninfo() + "'"));
            cluster.restartAgent(up);
            List.of(primary, down).forEach(TestNode::startAgent);

            for (TestNode node : nodes) {
                node.awaitValue(SLOTS, "other");
                node.awaitValue("SELECT sender_port FROM pg_stat_wal_receiver", Integer.toString(source.port()));
            }
            primary.set("primary_conninfo = ''");
            cluster.awaitEvent(1, EventKind.SETTING_OVERRULED, "primary_conninfo");
            source.stop(StopMode.FAST);
        }
        down.killHost();
        cluster.change(3, 1, new Phase.Promoting(null, Reason.PRIMARY_REGISTERED, null));
        cluster.decide(new Decision.Promote(cluster.id, cluster.version(), new Term(3), primary.id, null));
        cluster.awaitSteady(1, new Term(3));
        down.startAgent();
        awaitManaged();
    }

    @Test
    void manualChangesAreRevertedAndReported() {
        down.killAgent();
        for (TestNode standby : List.of(up, down)) {
            standby.set("wal_receiver_timeout = '1h'");
            standby.server.execute("ALTER SYSTEM RESET primary_slot_name");
            standby.server.execute("SELECT pg_drop_replication_slot('barman')");
        }
        primary.set("restart_after_crash = on");
        down.startAgent();

        awaitManaged();
        cluster.awaitEvent(1, EventKind.SETTING_OVERRULED, "restart_after_crash");
        for (int standby = 2; standby <= 3; standby++) {
            cluster.awaitEvent(standby, EventKind.SETTING_OVERRULED, "wal_receiver_timeout");
            cluster.awaitEvent(standby, EventKind.SETTING_OVERRULED, "primary_slot_name");
        }
        up.set("primary_conninfo = ''");
        cluster.awaitEvent(2, EventKind.SETTING_OVERRULED, "primary_conninfo");
        cluster.awaitFollowing(2);
    }

    @Test
    void kafkaOutageAndProvisionalTerm() {
        // A standalone primary keeps its lease while the standbys restart.
        cluster.unelectable.addAll(List.of(up.id, down.id));
        cluster.policy = MANAGED.with(new ClusterPolicy.Lease(30_000, List.of(), true, 0));
        cluster.change(1, 1, new Phase.Steady());
        cluster.await(1, beat -> beat.standing().view() == cluster.version());
        broker.kill();
        up.killAgent();
        down.killHost();
        List.of(up, down).forEach(TestNode::startAgent);
        awaitRepairs();

        primary.server.killPostmaster();
        primary.awaitLogged("This node is the primary in term 2");
        awaitRepairs();

        broker.start();
        cluster.await(1, beat -> beat.standing().term().equals(new Term(2)));
        down.killHost();
        cluster.awaitSteady(1, new Term(2));
        down.startAgent();
        awaitRepairs();
    }

    @Test
    void patroniHandsBackTheServers() throws IOException {
        detach(primary, up, down);
        down.killHost();
        Process patroni = new ProcessBuilder("bash", "-c", "exec -a patroni cat").start();
        try {
            for (TestNode standby : List.of(up, down)) {
                Files.writeString(standby.server.dataDirectory().resolve("patroni.dynamic.json"), "{\"pause\": true}");
            }
            cluster.policy = MANAGED;
            cluster.change(1, 1, new Phase.Steady());
            down.startAgent();
            List.of(up, down).forEach(standby -> standby.awaitLogged("Patroni is running"));
            cluster.awaitHeartbeats(3, 10);

            assertThat(up.server.query(SLOTS) + " " + up.server.query(SETTINGS)).isEqualTo("other ");
            assertThat(cluster.last(3).server().state()).isEqualTo(ServerState.CRASHED);
        } finally {
            patroni.destroy();
        }
        awaitManaged();
    }

    /// The standbys advance their copies, and revert a manual change.
    private void awaitRepairs() {
        awaitManaged();
        primary.writeSegment();
        String end = primary.server.query(
                "SELECT end_lsn FROM pg_replication_slot_advance('barman', pg_current_wal_flush_lsn())");
        for (TestNode standby : List.of(up, down)) {
            standby.awaitValue(
                    "SELECT restart_lsn >= '" + end + "' FROM pg_replication_slots WHERE slot_name = 'barman'", "t");
            standby.set("restart_after_crash = on");
            standby.awaitValue(SETTINGS, "off 3000");
        }
    }

    private void detach(TestNode... running) {
        cluster.policy = MANAGED.withDetached(new ClusterPolicy.Detached("dba", null));
        cluster.change(1, 1, new Phase.Steady());
        for (TestNode node : running) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            node.stateDirectory().resolve("detached").toFile().length() > 0);
        }
    }

    private void awaitManaged() {
        primary.awaitValue(SLOTS, "barman,other,repmgr_slot_2,repmgr_slot_3");
        primary.awaitValue(SETTINGS, "off");
        for (TestNode standby : List.of(up, down)) {
            standby.awaitValue(SLOTS, "barman,other");
            standby.awaitValue(SETTINGS, "off 3000");
            standby.awaitValue("SELECT slot_name FROM pg_stat_wal_receiver", "repmgr_slot_" + standby.id);
        }
    }
}
