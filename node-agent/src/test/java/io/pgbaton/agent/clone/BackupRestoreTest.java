package io.pgbaton.agent.clone;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupRestoreTest {

    private static final SystemId SYSTEM_ID = new SystemId("7");

    /// Timeline 1 ended at 0/3000000. Timeline 2 is not in the history.
    private static final UpstreamQuery.Identity PRIMARY = new UpstreamQuery.Identity(
            SYSTEM_ID, new TimelineHistory(new Timeline(3), Map.of(new Timeline(1), Lsn.parse("0/3000000"))));

    private static Optional<String> problem(SystemId systemId, long timeline, String end) {
        Backup backup = new Backup(
                "b1", Optional.of(systemId), new Backup.End(new Timeline(timeline), Lsn.parse(end)), 1000, List.of());
        return BackupRestore.incompatibility(backup, PRIMARY, "backup b1");
    }

    @Test
    void acceptsBackupOnUpstreamHistory() {
        assertThat(problem(SYSTEM_ID, 1, "0/3000000")).isEmpty();
        assertThat(problem(SYSTEM_ID, 3, "0/9000000")).isEmpty();
    }

    @Test
    void rejectsBackupOutsideUpstreamHistory() {
        assertThat(problem(SYSTEM_ID, 1, "0/3000028").orElseThrow())
                .isEqualTo("backup b1 ends at 0/3000028 on timeline 1, which is not in the history of the upstream"
                        + " (timeline 3): take a new backup, or clone with --from pg_basebackup");
        assertThat(problem(SYSTEM_ID, 2, "0/2000000")).isPresent();
    }

    @Test
    void rejectsBackupOfAnotherDatabaseSystem() {
        assertThat(problem(new SystemId("8"), 1, "0/1000000").orElseThrow())
                .startsWith("backup b1 has system identifier 8, but the cluster has 7: ");
    }
}
