package io.pgbaton.monitor.live;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.monitor.diagnose.ClusterReadiness;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.List;
import java.util.Map;

/// The fields of a cluster that lists, filters and the fleet map need. Equal summaries are displayed identically.
///
/// @param score the [ClusterReadiness] score, 0 to 100
/// @param lagBytes the highest known standby lag, rounded down to 64, 80, 96, 112, 128, 160 KiB and so on
/// @param lagUnknown whether the lag of a standby is unknown
/// @param primary the primary's name; empty if there is none
/// @param locations the sorted node locations
/// @param issue the most serious current problem; empty if there is none
/// @param versions the PostgreSQL versions of the running servers
/// @param outdated the names of the servers whose programs or libraries were replaced
public record ClusterSummary(
        ClusterId cluster,
        Health health,
        int score,
        long lagBytes,
        boolean lagUnknown,
        int nodes,
        String primary,
        List<String> locations,
        Map<String, String> labels,
        String issue,
        ClusterStatus.Outlook failover,
        List<String> versions,
        List<String> outdated) {

    /// Lag changes constantly, so it is rounded to avoid needless updates of the web UI.
    private static final int SIGNIFICANT_BITS = 3;

    private static final long MIN_LAG_BYTES = 64 * 1024;

    static ClusterSummary of(ClusterSnapshot now, FailoverParameters settings) {
        List<ClusterFinding> findings = Diagnosis.allFindings(now);
        Diagnosis diagnosis = Diagnosis.fromFindings(findings);
        return new ClusterSummary(
                now.state().cluster(),
                diagnosis.health(),
                ClusterReadiness.of(now, findings, settings).score(),
                rounded(now.worstLagBytes()),
                now.hasUnknownLag(),
                now.nodes().size(),
                now.view().primary().map(now::name).orElse(""),
                now.nodes().stream()
                        .flatMap(node -> now.profile(node).stream())
                        .map(profile -> profile.election().location())
                        .distinct()
                        .sorted()
                        .toList(),
                now.view().labels(),
                diagnosis.messages().stream().findFirst().orElse(""),
                ClusterReadiness.outlook(now, settings),
                PostgresVersion.format(now.nodes().stream().flatMap(node -> now.runningVersion(node).stream())),
                now.nodes().stream()
                        .filter(node ->
                                now.binaries(node).filter(Binaries::needRestart).isPresent())
                        .map(now::name)
                        .toList());
    }

    static long rounded(long lagBytes) {
        if (lagBytes < MIN_LAG_BYTES) {
            return 0;
        }
        int rest = Long.SIZE - Long.numberOfLeadingZeros(lagBytes) - SIGNIFICANT_BITS;
        return lagBytes >> rest << rest;
    }
}
