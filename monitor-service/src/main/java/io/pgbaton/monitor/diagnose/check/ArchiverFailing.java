package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a server that fails to archive WAL, which leaves a gap in backups and lets `pg_wal` grow.
public final class ArchiverFailing implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "archiver_failing",
                    Severity.ERROR,
                    "`archive_command` has been failing for five minutes, so backups are incomplete and `pg_wal` is growing",
                    "Check the server log for the command's output. Never delete files from `pg_wal` manually. See `docs/troubleshooting/replication-problems.md`.")
            .withMinDuration(Duration.ofMinutes(5));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        return Optional.ofNullable(vitals.archiveFailedAt())
                .map(segment -> "archive_command fails for " + segment)
                .or(() -> now.fitness().defects(node).stream()
                        .filter(defect -> defect.check().equals(Defect.ARCHIVER_STALLED))
                        .findFirst()
                        .map(_ -> "archive_command hangs, is empty or cannot be run"))
                .stream()
                .map(why -> KIND.found(node, "%s cannot archive WAL: %s.".formatted(now.name(node), why)));
    }
}
