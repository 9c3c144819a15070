package io.pgbaton.agent.real;

import static io.pgbaton.agent.real.PrimaryChanges.fillSegment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.request.CloneOptions.Tool;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Point-in-time recovery with the real pgBackRest, after failovers during an outage of the archive.
@RealCluster
@Tag("agent")
class RestoreAcrossFailoversTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void restoresToTimeBetweenTwoFailovers(TestCluster cluster) throws IOException {
        assumeTrue(TestBackups.isInstalled(), "pgbackrest, barman or rsync is not installed");
        PrimaryChanges changes = new PrimaryChanges(cluster);
        TestNode first = cluster.node(1);
        TestBackups backups = TestBackups.prepare(first.server, Tool.PGBACKREST);
        Path down = backups.directory().resolve("down");
        // The nodes share one configuration file but have different data directories.
        first.server.initdb(
                "max_connections = 100",
                "archive_mode = on",
                "archive_command = 'test ! -e " + down + " && " + backups.archiveCommand()
                        + " --pg1-path=\"$(pwd -P)\"'");
        cluster.firstPrimary(first);
        backups.prepareArchive();
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        first.server.execute("CREATE TABLE t (n int)");
        backups.take();
        // pgBackRest restores only a backup that ended before the target, and compares whole seconds.
        long ended = Instant.now().getEpochSecond();
        await("the next second").until(() -> Instant.now().getEpochSecond() > ended);

        Files.createFile(down);
        fillSegment(first, 1);
        first.server.execute("INSERT INTO t VALUES (2)");
        changes.awaitCaughtUp(second, first);
        changes.awaitCaughtUp(third, first);
        failOver(changes, first, second);
        fillSegment(second, 3);
        second.server.execute("INSERT INTO t VALUES (4)");
        String between = second.server.query("SELECT clock_timestamp()::text");
        second.server.execute("INSERT INTO t VALUES (5)");
        changes.awaitCaughtUp(third, second);
        failOver(changes, second, third);
        Files.delete(down);
        fillSegment(third, 6);
        await("the backlog to be archived").atMost(TIMEOUT).until(() -> {
            TestArchive.wakeArchiver(third);
            return TestArchive.isQueueEmpty(third);
        });

        try (PostgresServer restored = PostgresServer.in(backups.directory().resolve("restored"))) {
            backups.restore(restored, between);
            restored.start();
            await("the end of recovery")
                    .atMost(TIMEOUT)
                    .until(() -> restored.query("SELECT pg_is_in_recovery()").equals("f"));
            assertThat(restored.query("SELECT string_agg(n::text, ',' ORDER BY n) FROM t"))
                    .isEqualTo("1,2,3,4");
        }
        for (int node : List.of(2, 3)) {
            assertThat(cluster.events(node, EventKind.ARCHIVE_GAP)).isEmpty();
        }
    }

    /// The old primary does not come back.
    private static void failOver(PrimaryChanges changes, TestNode primary, TestNode successor) {
        var backlog = changes.crash(primary);
        primary.killHost();
        changes.promote(successor, null, backlog);
    }
}
