package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("patroni")
class PermanentSlotsTest {

    private static final String SLOTS =
            "SELECT string_agg(slot_name, ',' ORDER BY slot_name) FROM pg_replication_slots WHERE NOT temporary AND xmin IS NULL";

    @Test
    void receiverHasNoGapAfterThreeFailovers(TestCluster cluster) throws IOException {
        cluster.policy = policy(Map.of("permanent_slots", "barman"));
        TestNode first = cluster.node(1, "use_replication_slots = on");
        first.server.initdb("wal_keep_size = 0");
        cluster.firstPrimary(first);
        List<TestNode> nodes = List.of(
                first,
                cluster.standby(2, "use_replication_slots = on"),
                cluster.standby(3, "use_replication_slots = on"));
        Path archive = first.createDirectory("received");
        for (int round = 0; round < 3; round++) {
            TestNode old = nodes.get(round);
            TestNode next = nodes.get((round + 1) % 3);
            next.awaitValue(SLOTS, "barman");
            receive(old, archive);
            awaitCopy(old, next, "barman");
            // Only the copy of the slot retains this WAL for the receiver, which is not running.
            for (int segment = 0; segment < 3; segment++) {
                old.writeSegment();
            }
            String end = old.server.query("SELECT pg_current_wal_flush_lsn()");
            next.awaitValue("SELECT pg_last_wal_replay_lsn() >= '" + end + "'", "t");
            next.server.execute("CHECKPOINT");
            cluster.crashPostmaster(old);
            cluster.freeze(next);
            cluster.promote(next.id.value(), old);
            nodes.stream().filter(node -> node != next).forEach(node -> cluster.awaitFollowing(node.id.value()));
        }
        receive(first, archive);
        try (Stream<Path> files = Files.list(archive)) {
            List<Integer> segments = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9A-F]{24}"))
                    .map(name -> Integer.parseInt(name.substring(16), 16))
                    .sorted()
                    .toList();
            assertThat(segments)
                    .hasSizeGreaterThan(12)
                    .isEqualTo(IntStream.rangeClosed(segments.getFirst(), segments.getLast())
                            .boxed()
                            .toList());
        }
        assertThat(archive).isDirectoryContaining("glob:**/00000005.history");

        cluster.policy = policy(Map.of("copy_member_slots", "on"));
        cluster.change(cluster.view().term().value(), 1, new Phase.Steady());
        nodes.get(1).awaitValue(SLOTS, "repmgr_slot_3");
        nodes.get(2).awaitValue(SLOTS, "repmgr_slot_2");
        first.writeSegment();
        awaitCopy(first, nodes.get(1), "repmgr_slot_3");
        assertThat(first.server.query(SLOTS)).isEqualTo("barman,repmgr_slot_2,repmgr_slot_3");
        assertThat(nodes.get(1).get("/api/v1/node").body()).contains("\"repmgr_slot_3\":");
    }

    @Test
    void physicalAndLogicalCopiesAdvanceDuringKafkaOutage() throws IOException, SQLException {
        try (KafkaBroker broker = KafkaBroker.startIn(TestDirectories.temporary("kafka"));
                PublishingCluster nodes = new PublishingCluster(broker, 16)) {
            nodes.cluster.policy = policy(Map.of("permanent_slots", "barman", "copy_member_slots", "on"));
            nodes.start();
            List<TestNode> standbys = List.of(nodes.node(2), nodes.node(3));
            standbys.forEach(nodes::awaitCopyOn);

            broker.kill();
            nodes.subscriber.awaitNewRows();
            TestNode primary = nodes.primary();
            String end = primary.server.query(
                    "SELECT end_lsn FROM pg_replication_slot_advance('barman', pg_current_wal_flush_lsn())");

            for (TestNode standby : standbys) {
                standby.awaitValue(
                        "SELECT string_agg(slot_name, ',' ORDER BY slot_name) FROM pg_replication_slots WHERE NOT temporary AND coalesce(confirmed_flush_lsn, restart_lsn) >= '"
                                + end + "'",
                        "barman,orders,repmgr_slot_" + (5 - standby.id.value()));
            }
        }
    }

    private static ClusterPolicy policy(Map<String, String> values) {
        return ClusterPolicy.NONE.with(ManagedState.NONE.with(new PolicyOverrides(values, null)));
    }

    private static void receive(TestNode primary, Path archive) {
        primary.writeSegment();
        String end = primary.server.query("SELECT pg_current_wal_flush_lsn()");
        primary.writeSegment();
        primary.server.run(
                "pg_receivewal",
                "-D",
                archive.toString(),
                "-d",
                primary.server.conninfo(),
                "--slot=barman",
                "--synchronous",
                "--no-loop",
                "--endpos=" + end);
    }

    private static void awaitCopy(TestNode primary, TestNode standby, String slot) {
        String from = " FROM pg_replication_slots WHERE slot_name = '" + slot + "'";
        standby.awaitValue(
                "SELECT restart_lsn >= '" + primary.server.query("SELECT restart_lsn" + from) + "'" + from, "t");
    }
}
