package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what a stopped server's files reveal: its last timeline, and whether its WAL is lost, in which case it can
/// be cloned again without an attempt to start it.
class DataDirectoryTest {

    @TempDir
    private Path path;

    private DataDirectory directory;

    @BeforeEach
    void createServerWithoutWal() throws IOException {
        directory = new DataDirectory(path);
        Files.writeString(path.resolve("PG_VERSION"), "17\n");
        Files.createDirectories(path.resolve("pg_wal/archive_status"));
    }

    @Test
    void walIsLostWithoutSegments() throws IOException {
        Files.writeString(path.resolve("pg_wal/00000002.history"), "");

        assertThat(directory.hasNoWal()).isTrue();
    }

    @Test
    void walIsPresentWithOneSegment() throws IOException {
        Files.writeString(path.resolve("pg_wal/000000010000000000000003"), "");

        assertThat(directory.hasNoWal()).isFalse();
    }

    @Test
    void linkedWalDirectoryMayBeUnmounted() throws IOException {
        Files.delete(path.resolve("pg_wal/archive_status"));
        Files.delete(path.resolve("pg_wal"));
        Files.createSymbolicLink(path.resolve("pg_wal"), Files.createDirectory(path.resolve("mounted")));

        assertThat(directory.hasNoWal()).isFalse();
    }

    @Test
    void walIsNotLostWithoutDataDirectory() throws IOException {
        Files.delete(path.resolve("PG_VERSION"));

        assertThat(directory.hasNoWal()).isFalse();
    }

    /// R4: a base backup contains another server's history files.
    @Test
    void lastTimelineIsHighestHistoryFile() throws IOException {
        assertThat(directory.highestTimeline()).isEmpty();
        for (String file : List.of("00000002.history", "0000000A.history", "0000000B0000000000000001")) {
            Files.createFile(path.resolve("pg_wal").resolve(file));
        }
        assertThat(directory.highestTimeline()).contains(new Timeline(10));
        assertThat(directory.lastLocalTimeline()).contains(new Timeline(10));

        Files.createFile(path.resolve("backup_label"));
        assertThat(directory.lastLocalTimeline()).isEmpty();
    }

    @Test
    void recognizesHistoryFileNames() {
        assertThat(DataDirectory.timelineOf(Path.of("pg_wal", DataDirectory.historyFile(new Timeline(26)))))
                .contains(new Timeline(26));
        assertThat(DataDirectory.timelineOf(Path.of("0000001A0000000000000003")))
                .isEmpty();
        assertThat(DataDirectory.timelineOf(Path.of("00000000.history"))).isEmpty();
    }
}
