package io.pgbaton.agent.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveCatchUpTest {

    /// Only the history of timeline 2 has been fetched. It leaves timeline 1 at 0/5000100.
    @ParameterizedTest
    @CsvSource({
        "1, 0/5FFFEE8, 2, 5",
        "1, 0/5000100, 2, 60",
        "1, 0/4000000, 2, 60",
        "2, 0/5FFFEE8, 2, 60",
        "1, 0/5FFFEE8, 3, 60"
    })
    void waitsOnlyBrieflyAfterReplayHasPassedTheFork(
            long timeline, String replayed, long primary, long seconds, @TempDir Path data) throws IOException {
        Path wal = Files.createDirectory(data.resolve("pg_wal"));
        Files.writeString(wal.resolve("00000002.history"), "1\t0/5000100\tno recovery target specified\n");
        Heartbeat.Wal position = new Heartbeat.Wal(new Timeline(timeline), null, null, null, Lsn.parse(replayed));

        assertThat(ArchiveCatchUp.stallTimeout(new DataDirectory(data), position, new Timeline(primary)))
                .hasSeconds(seconds);
    }
}
