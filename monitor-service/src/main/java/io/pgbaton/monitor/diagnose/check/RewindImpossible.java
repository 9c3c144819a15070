package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;

/// Finds a server that `pg_rewind` could not rewind after a failover, so that it would need a full clone.
public final class RewindImpossible implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
            "rewind_impossible",
            Severity.WARNING,
            "a server cannot be rewound after a failover and would need a full clone, which takes hours for a"
                    + " large database",
            "Run `ALTER SYSTEM SET wal_log_hints = on` and restart the server, or enable data checksums with `pg_checksums`."
                    + " `full_page_writes` must also be on. See `docs/troubleshooting/standby-not-rejoining.md`.");

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        boolean noHints = isOff(vitals, "wal_log_hints") && isOff(vitals, "data_checksums");
        return noHints || isOff(vitals, "full_page_writes")
                ? Stream.of(KIND.found(
                        node,
                        "%s cannot be rewound after a failover because %s."
                                .formatted(
                                        now.name(node),
                                        noHints
                                                ? "wal_log_hints and data_checksums are off"
                                                : "full_page_writes is off")))
                : Stream.empty();
    }

    private static boolean isOff(ServerVitals vitals, String setting) {
        return "off".equals(vitals.settings().get(setting));
    }
}
