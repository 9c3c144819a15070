package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.clone.DirectoryTrees;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nodes rejoin by the cheapest method after a primary is lost in the middle of heavy writes (rules R2, R3).
@RealCluster
@Tag("agent")
class BusyRejoinTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String RETAINING = "SELECT count(*) FROM pg_replication_slots WHERE temporary";

    @Test
    void partialRecordIsNotDivergence(TestCluster cluster) throws Exception {
        TestNode standby = followAfterPartialRecord(cluster, "20000");

        assertThat(standby.log()).doesNotContain("Restarting PostgreSQL", "Rejoining");
    }

    @Test
    @Tag("agent-long")
    void partialRecordThatCrossesSegmentsDoesNotBlockStreaming(TestCluster cluster) throws Exception {
        // The record ends in the middle of the next segment's first page. Each page has a header of 24 bytes.
        followAfterPartialRecord(
                cluster, "((2 ^ 24 - (pg_current_wal_insert_lsn() - '0/0') % 16777216) * 8168 / 8192)::int + 4000");
    }

    private static TestNode followAfterPartialRecord(TestCluster cluster, String bytes) throws SQLException {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        first.killAgent();
        Signal.STOP.sendTo(first.pidOf("background writer"));
        try (Connection connection = DriverManager.getConnection(first.server.jdbcUrl());
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_switch_wal()");
            statement.execute("CREATE TABLE kept ()");
            // Without a commit, the WAL writer flushes only complete pages.
            statement.execute("BEGIN; SELECT pg_logical_emit_message(true, 'test', repeat('x', " + bytes + "))");
            String lastPage = first.server.query("SELECT pg_current_wal_insert_lsn()");
            for (TestNode standby : List.of(second, third)) {
                standby.awaitValue("SELECT '" + lastPage + "' - pg_last_wal_receive_lsn() BETWEEN 1 AND 8192", "t");
            }
            first.server.killAll();
        }
        cluster.freeze(true, 2);
        cluster.promote(2, null);
        first.startAgent();

        awaitReplication(second, third, first);
        assertThat(rejoinOf(cluster, first)).contains("no rewind was needed");
        assertThat(cluster.events(3, EventKind.NODE_REJOIN)).isEmpty();
        return third;
    }

    @Test
    void r2RewindReportsDiscardedWalAndKeepsOwnWalThatNewPrimaryHasRecycled(TestCluster cluster) throws Exception {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        second.disableWalRetention();
        spreadCheckpoint(first);
        String redo = first.server.query("SELECT redo_wal_file FROM pg_control_checkpoint()");
        divergeAndFailOver(
                cluster,
                first,
                second,
                "CREATE TABLE lost ();" + "BEGIN; INSERT INTO lost DEFAULT VALUES; COMMIT;".repeat(5));
        second.server.execute("CHECKPOINT");
        assertThat(second.hasSegment(redo)).isFalse();

        first.startAgent();

        assertThat(rejoinOf(cluster, first)).contains("rewound: ");
        awaitReplication(second, first);
        Map<String, String> data = cluster.awaitEvent(1, EventKind.NODE_REJOIN).data();
        assertThat(data).containsKeys("diverged_at", "discarded_to");
        assertThat(Integer.parseInt(data.get("discarded_transactions"))).isGreaterThanOrEqualTo(5);
        assertThat(Path.of(data.get("discarded_kept_in"))).isNotEmptyDirectory();
    }

    /// Completes a checkpoint whose redo position is several segments before its record.
    private static void spreadCheckpoint(TestNode primary) {

        primary.server.execute("CREATE TABLE dirty AS SELECT generate_series(1, 100000)");
        String start = primary.server
                        .query("SELECT current_setting('server_version_num')::int >= 150000")
                        .equals("t")
                ? "pg_backup_start('test', false)"
                : "pg_start_backup('test', false, false)";
        CompletableFuture<Void> checkpoint =
                CompletableFuture.runAsync(() -> primary.server.execute("SELECT " + start));
        primary.awaitValue("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'CheckpointDone'", "1");
        writeSegments(primary, 3);
        primary.set("checkpoint_completion_target = 0");
        checkpoint.join();
        assertThat(primary.server.query("SELECT checkpoint_lsn - redo_lsn > 16 * 2 ^ 20 FROM pg_control_checkpoint()"))
                .isEqualTo("t");
    }

    @Test
    @Tag("agent-long")
    void newPrimaryRetainsWalThatOldPrimaryNeedsForRewind(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        first.disableWalRetention();
        second.set("wal_keep_size = '16MB'");
        writeSegments(first, 3);
        // This checkpoint recycles the old primary's copy of the last common one.
        divergeAndFailOver(cluster, first, second, "CREATE TABLE lost (); CHECKPOINT");
        writeSegments(second, 3);
        second.server.execute("CHECKPOINT");

        first.startAgent();

        assertThat(rejoinOf(cluster, first)).contains("rewound: ");
        awaitReplication(second, first);
    }

    @Test
    @Tag("agent-long")
    void clonesRewoundNodeIfWalExceededRetentionLimit(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        second.server.execute("ALTER SYSTEM SET wal_keep_size = '16MB'");
        second.set("max_slot_wal_keep_size = '32MB'");
        first.server.execute("CHECKPOINT");
        writeSegments(first, 1);
        divergeAndFailOver(cluster, first, second, "CREATE TABLE lost ()");
        writeSegments(second, 4);
        second.awaitValue(RETAINING + " AND pg_current_wal_lsn() - restart_lsn < 33 * 2 ^ 20", "1");
        second.server.execute("CHECKPOINT");

        first.startAgent();

        assertThat(rejoinOf(cluster, first)).contains("cloned again", "has already removed the WAL");
        awaitReplication(second, first);
    }

    @Test
    @Tag("agent-long")
    void divergedWalThatWasNeverReplayedNeedsNoClone(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        third.server.execute("SELECT pg_wal_replay_pause()");
        first.server.execute("CREATE TABLE kept ()");
        new PrimaryChanges(cluster).awaitCaughtUp(second, first);
        third.killAgent();
        first.killAgent();
        Signal.STOP.sendTo(Long.parseLong(
                first.server.query("SELECT pid FROM pg_stat_replication WHERE application_name = 'n2'")));
        first.server.execute("CREATE TABLE lost ()");
        third.awaitValue(
                "SELECT pg_last_wal_receive_lsn() >= '" + first.server.query("SELECT pg_current_wal_flush_lsn()") + "'",
                "t");
        first.server.killAll();
        new PrimaryChanges(cluster).promote(second, null, null);

        third.startAgent();

        assertThat(rejoinOf(cluster, third)).contains("rewound: ");
        awaitReplication(second, third);
        assertThat(third.server.query("SELECT count(*) FROM kept")).isEqualTo("0");
    }

    @Test
    @Tag("agent-long")
    void rejoinsAlthoughOldDataCannotBeDeleted(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        divergeAndFailOver(cluster, first, second, "CREATE TABLE lost ()");
        Path data = first.server.dataDirectory();
        Path foreign = Files.createDirectory(data.resolve("foreign"));
        Files.writeString(foreign.resolve("file"), "kept");
        // A test that does not run as root cannot create another user's directory.
        assertThat(foreign.toFile().setWritable(!Files.getOwner(foreign).equals(Files.getOwner(data))))
                .isTrue();

        first.startAgent();

        assertThat(rejoinOf(cluster, first)).contains("cloned again", "foreign/file", "Permission denied");
        awaitReplication(second, first);
        assertThat(first.log()).containsOnlyOnce("Cloning this node again").contains("as root");
        Path remains = DirectoryTrees.entries(data.resolveSibling("")).stream()
                .filter(entry -> entry.toString().contains("pgbaton-replaced-"))
                .findAny()
                .orElseThrow();
        assertThat(DirectoryTrees.entries(remains)).containsExactly(remains.resolve("foreign"));
        assertThat(remains.resolve("foreign").toFile().setWritable(true)).isTrue();
    }

    @Test
    @Tag("agent-long")
    void standbyFollowsAfterReplayBacklogThatOutlastsTimeout(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        first.server.execute("CREATE TABLE t ()");
        TestNode second = cluster.standby(2);
        TestNode slow = cluster.standby(3, "recovery_min_apply_delay = 12s", "standby_follow_timeout = 4");
        second.set("wal_keep_size = '16MB'");
        slow.awaitValue("SHOW recovery_min_apply_delay", "12s");
        await("a backlog of commits").atMost(TIMEOUT).until(() -> {
            first.server.execute("INSERT INTO t DEFAULT VALUES");
            return slow.server.query("SELECT count(*) > 0 FROM t").equals("t");
        });
        divergeAndFailOver(cluster, first, second, "CREATE TABLE lost ()");
        writeSegments(second, 4);
        second.server.execute("CHECKPOINT");

        awaitReplication(second, slow);
        assertThat(slow.log()).doesNotContain("Failed to follow", "Cloning this node again");
    }

    /// Loses the primary's host after it has run `unreplicated`.
    private static void divergeAndFailOver(
            TestCluster cluster, TestNode primary, TestNode successor, String unreplicated) {
        PrimaryChanges changes = new PrimaryChanges(cluster);
        primary.server.execute("CREATE TABLE kept ()");
        changes.awaitCaughtUp(successor, primary);
        primary.killAgent();
        primary.refuseStandbys();
        primary.server.execute(unreplicated);
        primary.server.killAll();
        changes.promote(successor, null, null);
    }

    private static void writeSegments(TestNode primary, int count) {
        for (int i = 0; i < count; i++) {
            primary.server.execute("SELECT pg_logical_emit_message(true, 'test', 'x'), pg_switch_wal()");
        }
    }

    private static String rejoinOf(TestCluster cluster, TestNode node) {
        return await("the rejoin")
                .atMost(TIMEOUT)
                .until(() -> cluster.events(node.id.value(), EventKind.NODE_REJOIN), events -> !events.isEmpty())
                .getFirst()
                .outcome()
                .details();
    }

    private static void awaitReplication(TestNode primary, TestNode... standbys) {
        primary.server.execute("CREATE TABLE later ()");
        for (TestNode standby : standbys) {
            standby.awaitValue("SELECT to_regclass('later') IS NOT NULL AND to_regclass('lost') IS NULL", "t");
        }
    }
}
