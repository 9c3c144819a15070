package io.pgbaton.agent.postgres.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveQueueTest {

    private static final long MIB = 1 << 20;
    private static final TimelineHistory FIRST = TimelineHistory.parse(new Timeline(1), "");
    private static final String THIRD = "000000010000000000000003";
    private static final String FOURTH = "000000010000000000000004";

    @TempDir
    private Path data = Path.of("");

    @BeforeEach
    void createStatusDirectory() throws IOException {
        Files.createDirectories(status(""));
    }

    @Test
    void hasNoBacklogIfOnlyBackupLabelIsWaiting() throws IOException {
        received(16, THIRD);
        ready(THIRD + ".00000028.backup");

        assertThat(queue().backlog()).isEmpty();
        assertThat(new ArchiveQueue(new DataDirectory(data.resolve("missing"))).backlog())
                .isEmpty();
    }

    @Test
    void backlogStartsAtOldestSegmentAndHistoryFile() throws IOException {
        received(16, THIRD);
        ready("000000030000000000000006", FOURTH + ".partial", "00000003.history", "00000002.history");

        assertThat(queue().backlog()).contains(new ArchiveBacklog(Lsn.parse("0/4000000"), new Timeline(2)));
    }

    @Test
    void historyFileAloneIsBacklog() throws IOException {
        Files.writeString(wal("00000002.history"), "1\t0/4000000\tno recovery target specified\n");
        ready("00000002.history");

        assertThat(queue().backlog()).contains(new ArchiveBacklog(Lsn.parse("0/4000000"), new Timeline(2)));
    }

    /// Timeline 2 starts within a segment, timeline 3 is another server's, and timeline 4 starts at a
    /// boundary.
    @Test
    void queuesEachCompleteSegmentOnItsLastTimeline() throws IOException {
        TimelineHistory history = TimelineHistory.parse(new Timeline(4), "1 0/4000060 a\n2 0/6000000 b\n");
        List<String> expected =
                List.of(THIRD, "000000020000000000000004", "000000020000000000000005", "000000040000000000000006");
        received(16, expected.toArray(String[]::new));
        received(16, "000000010000000000000002", FOURTH, "000000040000000000000007");
        for (String name : List.of("00000002.history", "00000003.history", "00000004.history")) {
            Files.createFile(wal(name));
        }

        List<String> segments = queue().add(
                        new ArchiveBacklog(Lsn.parse("0/3000100"), new Timeline(2)), history, Lsn.parse("0/7000028"));

        assertThat(segments).isEqualTo(expected);
        assertThat(marked(".ready"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(expected.stream(), Stream.of("00000002.history", "00000004.history"))
                                .toList());
        assertThat(marked(".done")).doesNotContainAnyElementsOf(expected);
    }

    @Test
    void namesButDoesNotQueueMissingSegments() throws IOException {
        received(16, FOURTH);

        assertThat(add("0/3000000", "0/5000000")).containsExactly(THIRD, FOURTH);
        assertThat(marked(".ready")).containsExactly(FOURTH);
        assertThat(add("0/9000000", "0/5000000")).isEmpty();
    }

    @Test
    void usesServersSegmentSize() throws IOException {
        received(64, "00000001000000000000003F", "000000010000000100000000");

        assertThat(add("0/FC000028", "1/4000028"))
                .containsExactly("00000001000000000000003F", "000000010000000100000000");
        assertThat(queue().backlog()).contains(new ArchiveBacklog(Lsn.parse("0/FC000000"), null));
    }

    @Test
    void deferredSegmentStaysInBacklogUntilItIsSkipped() throws IOException {
        received(16, THIRD);
        add("0/3000000", "0/4000000");
        ready(FOURTH);
        assertThat(queue().stageOf(THIRD)).contains(ArchiveQueue.Stage.INHERITED);
        assertThat(queue().stageOf(FOURTH)).isEmpty();

        queue().defer(THIRD);
        assertThat(marked(".ready")).containsExactly(FOURTH);
        assertThat(marked(".done")).isEmpty();
        assertThat(queue().backlog()).contains(new ArchiveBacklog(Lsn.parse("0/3000000"), null));

        ready(THIRD); // as a checkpoint does
        assertThat(queue().stageOf(THIRD)).contains(ArchiveQueue.Stage.INHERITED);

        assertThat(queue().retryDeferred()).isTrue();
        assertThat(queue().stageOf(THIRD)).contains(ArchiveQueue.Stage.RETRIED);
        assertThat(queue().retryDeferred()).isFalse();

        queue().skip(THIRD);
        assertThat(queue().backlog()).contains(new ArchiveBacklog(Lsn.parse("0/4000000"), null));
    }

    @Test
    void clearingMarksWaitingAndDeferredFilesAsDone() throws IOException {
        ready(THIRD, FOURTH);
        queue().defer(THIRD);

        queue().clear();

        assertThat(marked(".done")).containsExactlyInAnyOrder(THIRD, FOURTH);
        assertThat(queue().backlog()).isEmpty();
    }

    private List<String> add(String from, String end) throws IOException {
        return queue().add(new ArchiveBacklog(Lsn.parse(from), null), FIRST, Lsn.parse(end));
    }

    private ArchiveQueue queue() {
        return new ArchiveQueue(new DataDirectory(data));
    }

    /// Creates sparse segments, marked as a WAL receiver marks them.
    private void received(int mebibytes, String... names) throws IOException {
        for (String name : names) {
            try (RandomAccessFile file = new RandomAccessFile(wal(name).toFile(), "rw")) {
                file.setLength(mebibytes * MIB);
            }
            Files.createFile(status(name + ".done"));
        }
    }

    private void ready(String... names) throws IOException {
        for (String name : names) {
            Files.createFile(status(name + ".ready"));
        }
    }

    private List<String> marked(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(status(""))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(suffix))
                    .map(name -> name.replace(suffix, ""))
                    .toList();
        }
    }

    private Path wal(String name) {
        return data.resolve("pg_wal").resolve(name);
    }

    private Path status(String name) {
        return wal("archive_status").resolve(name);
    }
}
