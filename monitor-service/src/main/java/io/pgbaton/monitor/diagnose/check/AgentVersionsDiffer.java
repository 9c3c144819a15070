package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds an incomplete agent upgrade.
public final class AgentVersionsDiffer implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "agent_versions_differ",
                    Severity.NOTICE,
                    "the agents of a cluster have been running different versions for an hour",
                    "Finish the upgrade: standby agents first, then the primary's agent. See `docs/operations/upgrades.md`.")
            .withMinDuration(Duration.ofHours(1));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        Map<String, List<String>> versions = new TreeMap<>(now.view().members().stream()
                .map(ClusterView.Member::node)
                .collect(Collectors.groupingBy(
                        node -> now.profile(node)
                                .map(profile -> profile.software().agent())
                                .orElse("unknown"),
                        Collectors.mapping(now::name, Collectors.toList()))));
        return versions.size() < 2
                ? Stream.empty()
                : Stream.of(KIND.found("The agents have different versions: %s."
                        .formatted(versions.entrySet().stream()
                                .map(version -> version.getKey() + " on " + String.join(", ", version.getValue()))
                                .collect(Collectors.joining("; ")))));
    }
}
