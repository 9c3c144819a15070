package io.pgbaton.agent.real;

import static io.pgbaton.agent.real.PrimaryChanges.fillSegment;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.real.TestArchive.Fault;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The archive stays complete and the archiver keeps running when the primary changes (rules A1 to A3).
@RealCluster
class ArchiveHandoverTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    @Tag("features")
    void archivesBacklogAfterFailoverAndAfterSwitchoverWithHangingArchive(KafkaBroker broker) throws IOException {
        failOverAndSwitchBack(broker, PostgresBinaries.find());
    }

    /// The archiver and the order of a shutdown differ between these versions.
    @ParameterizedTest
    @ValueSource(ints = {13, 18})
    @Tag("agent-long")
    void archivesBacklogOnOldestAndNewestVersion(int major, KafkaBroker broker) throws IOException {
        failOverAndSwitchBack(broker, PostgresBinaries.assumeVersion(major));
    }

    /// Rule A3. The standby is behind the start of a timeline that also ends in the same segment.
    @ParameterizedTest
    @ValueSource(ints = {13, 18})
    @Tag("agent-long")
    void standbyFollowsTwoPromotionsInOneSegment(int major, KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker, PostgresBinaries.assumeVersion(major))) {
            PrimaryChanges changes = new PrimaryChanges(cluster);
            TestNode first = cluster.node(1);
            TestArchive archive = startArchiving(cluster, first);
            TestNode second = cluster.standby(2);
            fillSegment(first, 1);
            changes.awaitCaughtUp(second, first);
            second.killHost();
            first.server.execute("INSERT INTO t VALUES (2)");

            changes.promote(first, null, changes.crash(first));
            String incomplete = first.server.query("SELECT pg_walfile_name(pg_current_wal_lsn())");
            changes.promote(first, null, changes.crash(first));
            second.startAgent();

            second.awaitValue("SELECT count(*) FROM t", "2");
            assertThat(second.log()).doesNotContain("has already removed the WAL");

            first.disableWalRetention();
            await("the copy to be recycled").atMost(TIMEOUT).until(() -> {
                first.recycleWal();
                return !first.hasSegment(incomplete);
            });
            archive.awaitArchived(first, List.of(incomplete + ".partial"));
            assertThat(archive.file(incomplete)).doesNotExist();
        }
    }

    private static void failOverAndSwitchBack(KafkaBroker broker, PostgresBinaries binaries) throws IOException {
        try (TestCluster cluster = new TestCluster(broker, binaries)) {
            PrimaryChanges changes = new PrimaryChanges(cluster);
            TestNode first = cluster.node(1);
            TestArchive archive = startArchiving(cluster, first);
            TestNode second = cluster.standby(2);

            // Only the old primary's disk has the last two rows, and a WAL switch lies between them.
            archive.start(Fault.DOWN);
            String streamed = fillSegment(first, 1);
            changes.awaitCaughtUp(second, first);
            Path hbaFile = first.server.dataDirectory().resolve("pg_hba.conf");
            String rules = Files.readString(hbaFile);
            first.refuseStandbys();
            String fetched = fillSegment(first, 2);
            first.server.execute("INSERT INTO t VALUES (3)");
            changes.promote(second, first, changes.crash(first));
            assertThat(rows(second)).isEqualTo("1,2,3");
            assertThat(cluster.awaitEvent(2, EventKind.STANDBY_PROMOTE).data())
                    .hasEntrySatisfying("tail_bytes", bytes -> assertThat(bytes).isNotEqualTo("0"));
            archive.end(Fault.DOWN);
            archive.awaitArchived(second, List.of(streamed, fetched, "00000003.history"));
            changes.awaitCaughtUp(first, second);
            await("the old primary to drop its queue").atMost(TIMEOUT).until(() -> TestArchive.isQueueEmpty(first));
            Files.writeString(hbaFile, rules);
            first.server.execute("SELECT pg_reload_conf()");

            archive.start(Fault.HANGING);
            String blocked = fillSegment(second, 4);
            archive.awaitBlockedCommand();
            second.server.execute("INSERT INTO t VALUES (5)");
            String last = second.server.query("SELECT pg_walfile_name(pg_current_wal_lsn())");
            ArchiveBacklog backlog = changes.stop(second);
            assertThat(second.log()).contains("The standbys have the shutdown checkpoint");
            changes.promote(first, null, backlog);
            assertThat(rows(first)).isEqualTo("1,2,3,4,5");
            archive.end(Fault.HANGING);
            archive.awaitArchived(first, List.of(blocked, last, "00000004.history"));
            changes.awaitCaughtUp(second, first);
            assertThat(cluster.awaitEvent(2, EventKind.NODE_REJOIN).details()).contains("no rewind");
            assertThat(cluster.events(1, EventKind.ARCHIVE_GAP)).isEmpty();
            assertThat(cluster.events(2, EventKind.ARCHIVE_GAP)).isEmpty();
        }
    }

    @Test
    @Tag("agent")
    void skipsTimelinesThatAnotherServerHasArchived(TestCluster cluster) throws IOException {
        PrimaryChanges changes = new PrimaryChanges(cluster);
        TestNode first = cluster.node(1);
        TestArchive archive = startArchiving(cluster, first);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        first.server.execute("INSERT INTO t VALUES (1)");
        changes.awaitCaughtUp(second, first);
        changes.awaitCaughtUp(third, first);
        String foreign = Files.readString(archive.file("00000002.history")) + "2\t"
                + first.server.query("SELECT pg_current_wal_lsn()") + "\tbefore 2026-01-01 00:00:00+00\n";
        archive.add("00000003.history", foreign.getBytes(US_ASCII));
        first.refuseStandbys();
        first.server.execute("INSERT INTO t VALUES (2)");
        ArchiveBacklog backlog = changes.crash(first);

        abandonPromotion(cluster, third);
        assertThat(wal(third, "00000003.history")).doesNotExist();
        changes.promote(second, null, backlog);

        String segment = fillSegment(second, 3);
        assertThat(segment).startsWith("00000004");
        archive.awaitArchived(second, List.of("00000004.history", segment));
        assertThat(second.server.query("SELECT failed_count FROM pg_stat_archiver"))
                .isEqualTo("0");
        assertThat(wal(second, "00000003.history")).hasContent(foreign);
        for (TestNode standby : List.of(first, third)) {
            changes.awaitCaughtUp(standby, second);
            assertThat(rows(standby)).isEqualTo("1,3");
        }
        assertThat(cluster.awaitEvent(1, EventKind.NODE_REJOIN).details()).contains("rewound: ");
    }

    /// The startup process is suspended, so the promotion cannot complete before a newer election supersedes
    /// it.
    private static void abandonPromotion(TestCluster cluster, TestNode candidate) {
        Term next = cluster.freeze(candidate);
        Signal.STOP.sendTo(candidate.pidOf("startup"));
        cluster.choose(candidate.id.value(), null);
        await("pg_promote")
                .atMost(TIMEOUT)
                .until(() -> Files.exists(candidate.server.dataDirectory().resolve("promote")));
        assertThat(wal(candidate, "00000003.history")).exists();
        cluster.openElection(true);
        cluster.await(candidate.id.value(), beat -> beat.releases(next));
        await("the placeholder to be removed")
                .atMost(TIMEOUT)
                .until(() -> !Files.exists(wal(candidate, "00000003.history")));
    }

    @Test
    @Tag("agent")
    void skipsDuplicatesButNotSegmentsThatFailInOutage(TestCluster cluster) throws IOException {
        PrimaryChanges changes = new PrimaryChanges(cluster);
        TestNode first = cluster.node(1);
        TestArchive archive = startArchiving(cluster, first);
        TestNode second = cluster.standby(2);
        archive.start(Fault.FULL);
        String missing = fillSegment(first, 1);
        String identical = fillSegment(first, 2);
        String truncated = fillSegment(first, 3);
        String unarchived = fillSegment(first, 4);
        first.server.execute("INSERT INTO t VALUES (5)");
        changes.awaitCaughtUp(second, first);
        ArchiveBacklog backlog = changes.crash(first);
        first.killHost();
        Files.delete(wal(second, missing));
        archive.add(identical, Files.readAllBytes(wal(first, identical)));
        archive.add(truncated, new byte[100]);

        changes.promote(second, null, backlog);

        assertThat(cluster.awaitEvent(2, EventKind.ARCHIVE_GAP).details())
                .contains("segments " + missing + " to " + missing);
        await("the segments to be deferred")
                .atMost(TIMEOUT)
                .until(() -> Files.exists(wal(second, "archive_status/" + unarchived + ".deferred")));
        second.replaceAgent();
        archive.end(Fault.FULL);
        archive.awaitArchived(second, List.of(unarchived));
        await("the second event")
                .atMost(TIMEOUT)
                .until(() -> cluster.events(2, EventKind.ARCHIVE_GAP).size() > 1);
        archive.awaitArchived(second, List.of(fillSegment(second, 6)));
        assertThat(cluster.events(2, EventKind.ARCHIVE_GAP))
                .hasSize(2)
                .last()
                .satisfies(event -> assertThat(event.outcome().details()).contains("rejects " + truncated));
    }

    @Test
    @Tag("agent-long")
    void primaryWithoutStandbysDoesNotWaitForHangingArchive(TestCluster cluster) throws IOException {
        TestNode only = cluster.node(1);
        TestArchive archive = startArchiving(cluster, only);
        archive.start(Fault.HANGING);
        fillSegment(only, 1);
        archive.awaitBlockedCommand();

        assertThat(new PrimaryChanges(cluster).stop(only)).isNotNull();

        assertThat(only.log()).contains("not waiting for the archiver");
        archive.end(Fault.HANGING);
    }

    /// Starts the first primary, which is on timeline 2, with an empty table `t`.
    private static TestArchive startArchiving(TestCluster cluster, TestNode node) throws IOException {
        TestArchive archive = TestArchive.nextTo(node.server);
        node.server.initdb(archive.settings());
        cluster.firstPrimary(node);
        node.server.execute("CREATE TABLE t (n int)");
        archive.awaitArchived(node, List.of("00000002.history"));
        return archive;
    }

    private static String rows(TestNode node) {
        return node.server.query("SELECT string_agg(n::text, ',' ORDER BY n) FROM t");
    }

    private static Path wal(TestNode node, String name) {
        return node.server.dataDirectory().resolve("pg_wal").resolve(name);
    }
}
