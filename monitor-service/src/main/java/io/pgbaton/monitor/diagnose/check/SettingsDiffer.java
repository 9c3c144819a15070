package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a setting that differs from the primary's. The standby would behave differently after promotion, or could
/// fail to replicate after a restart.
public final class SettingsDiffer implements VitalsCheck {

    /// Settings that are expected to differ between nodes.
    private static final Set<String> PER_NODE_SETTINGS = Set.of("recovery_min_apply_delay");

    private static final FindingKind KIND = FindingKind.of(
                    "settings_differ",
                    Severity.WARNING,
                    "a setting that affects failover differs between a standby and the primary",
                    "Set the value with `pgbaton cluster config set`, then run `pgbaton cluster restart --pending`."
                            + " See `docs/operations/parameters.md`.")
            .withMinDuration(Duration.ofMinutes(10));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        return now.view().primary().filter(primary -> !primary.equals(node)).stream()
                .flatMap(primary -> now.vitals(primary).stream()
                        .flatMap(onPrimary -> new TreeMap<>(onPrimary.settings())
                                .entrySet().stream()
                                        .filter(setting -> differs(setting, vitals.settings()))
                                        .map(setting -> found(now, node, setting, vitals))));
    }

    private static boolean differs(Map.Entry<String, String> setting, Map<String, String> standbySettings) {
        String other = standbySettings.get(setting.getKey());
        return other != null && !other.equals(setting.getValue()) && !PER_NODE_SETTINGS.contains(setting.getKey());
    }

    private static ClusterFinding found(
            ClusterSnapshot now, NodeId node, Map.Entry<String, String> onPrimary, ServerVitals vitals) {
        String name = onPrimary.getKey();
        return KIND.found(
                        node,
                        "%s is '%s' on %s and '%s' on the primary."
                                .formatted(name, vitals.settings().get(name), now.name(node), onPrimary.getValue()))
                .about(name);
    }

    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return VitalsCheck.super.canEvaluate(now, node)
                && now.view().primary().flatMap(now::vitals).isPresent();
    }
}
