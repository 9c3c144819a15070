package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds a cluster for which the failover service is waiting for an operator's decision.
public final class ClusterHalted implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "cluster_halted",
                    Severity.CRITICAL,
                    "the cluster is halted: no node can be promoted until an operator intervenes",
                    "The finding's details give the reason and the next step; `pgbaton cluster explain` lists the"
                            + " options. If the old primary may still be running, stop it or confirm that its host is"
                            + " down first. If the replication lag is unknown, `pgbaton cluster accept-loss` may lose"
                            + " any amount of data: prefer to bring the old primary back. See `docs/troubleshooting/cluster-halted.md`.")
            .withHealth(Health.HALTED)
            .withMinDuration(Duration.ofSeconds(2));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().phase() instanceof Phase.Halted halted
                ? Stream.of(KIND.found("The cluster is halted: %s. %s"
                        .formatted(halted.reason().meaning(), capitalize(halted.advice()))
                        .strip()))
                : Stream.empty();
    }

    private static String capitalize(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
