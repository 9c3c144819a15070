package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports the defects of the shared fitness assessment: either the serious ones or the warnings.
public record NodeDefects(FindingKind kind, boolean warnings) implements ClusterCheck {

    private static final String ADVICE =
            "The finding's details name the cause and the fix. `pgbaton cluster what-if` checks the nodes again. See `docs/operations/failover-readiness.md`.";

    public static final NodeDefects UNFIT = new NodeDefects(
            FindingKind.of(
                    "node_unfit",
                    Severity.WARNING,
                    "a server would not start again, or as the primary would fail its clients, its archive or its standbys",
                    ADVICE),
            false);
    public static final NodeDefects AT_RISK = new NodeDefects(
            FindingKind.of(
                    "node_at_risk",
                    Severity.WARNING,
                    "a server has a problem that does not prevent a switchover, such as an expiring password or certificate",
                    ADVICE),
            true);

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().servers().stream().flatMap(member -> examine(now, member.node()));
    }

    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node != null && now.vitals(node).isPresent();
    }

    private Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node) {
        Map<String, ClusterFinding> found = new LinkedHashMap<>();
        for (Defect defect : now.fitness().defects(node)) {
            // Another client can use the name of a node that is down.
            boolean current = canEvaluate(now, node) || defect.check().equals(Defect.FOREIGN_SENDER);
            // A primary that rejects clients is reported as degraded.
            if (current
                    && defect.isWarning() == warnings
                    && !(defect.rejectsClients() && now.view().isPrimary(node))) {
                found.putIfAbsent(
                        defect.check(),
                        kind.found(node, defect.describe(now.name(node)) + ".").about(defect.check()));
            }
        }
        return found.values().stream();
    }
}
