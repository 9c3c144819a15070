package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds a split-brain: more than one node reports that it accepts writes, which violates rule S1.
public final class TwoPrimaries implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "two_primaries",
                    Severity.CRITICAL,
                    "split-brain: more than one node reports that it accepts writes",
                    "Stop the node that is not the registered primary: run `systemctl stop pgbaton-agent` on its"
                            + " host. Recover any data written to it manually, because that data is lost when the node"
                            + " rejoins. See `docs/troubleshooting/cluster-halted.md`.")
            .withHealth(Health.HALTED)
            .withMinDuration(Duration.ofSeconds(2));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        List<NodeId> writers = now.writers();
        if (writers.size() < 2) {
            return Stream.empty();
        }
        String names = writers.stream().map(now::name).collect(Collectors.joining(" and "));
        return Stream.of(KIND.found(
                "%s both accept writes. Stop the node that is not the registered primary.".formatted(names)));
    }
}
