package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides when findings open and resolve. It tracks only how long each condition has been present or absent; the
/// caller passes in the open findings. It takes the time from the snapshot and is not thread-safe.
public final class FindingDebouncer {

    static final Duration RESOLVE_AFTER = Duration.ofSeconds(60);
    /// Applies to finding names that this version does not know, which a newer monitor may have opened.
    static final Duration UNKNOWN_RESOLVE_AFTER = Duration.ofDays(1);

    private final Map<ClusterId, Map<FindingKey, Since>> clusters = new HashMap<>();

    /// When the condition of an unopened finding appeared, or that of an open finding disappeared.
    private record Since(Instant start, boolean open) {}

    /// Restarts all timers. Called when evaluation was interrupted.
    public void reset() {
        clusters.clear();
    }

    public List<FindingChange> evaluate(ClusterSnapshot now, Collection<OpenFinding> open) {
        ClusterId cluster = now.state().cluster();
        Map<FindingKey, Since> before = clusters.getOrDefault(cluster, Map.of());
        Map<FindingKey, Since> next = new HashMap<>();
        Map<FindingKey, ClusterFinding> seen = new LinkedHashMap<>();
        Diagnosis.allFindings(now).forEach(found -> seen.putIfAbsent(FindingKey.of(found), found));
        Set<FindingKey> known = open.stream().map(OpenFinding::key).collect(Collectors.toSet());
        List<FindingChange> changes = new ArrayList<>();
        seen.forEach((key, found) -> {
            if (!known.contains(key) && found.isFound()) {
                Since since = since(before, key, false, now);
                next.put(key, since);
                if (hasLasted(since, now, found.kind().minDuration())) {
                    changes.add(new FindingChange.Opened(now, found));
                }
            }
        });
        for (OpenFinding finding : open) {
            if (!seen.containsKey(finding.key()) && canEvaluate(now, finding.key())) {
                Since since = since(before, finding.key(), true, now);
                next.put(finding.key(), since);
                if (now.view().wasRemoved() || hasLasted(since, now, resolveAfter(finding))) {
                    changes.add(new FindingChange.Resolved(now, finding));
                }
            }
        }
        if (next.isEmpty()) {
            clusters.remove(cluster);
        } else {
            clusters.put(cluster, next);
        }
        return changes;
    }

    private static Since since(Map<FindingKey, Since> before, FindingKey key, boolean open, ClusterSnapshot now) {
        Since known = before.get(key);
        return known != null && known.open() == open ? known : new Since(now.asOf(), open);
    }

    private static boolean hasLasted(Since since, ClusterSnapshot now, Duration duration) {
        return Duration.between(since.start(), now.asOf()).compareTo(duration) >= 0;
    }

    private static Duration resolveAfter(OpenFinding finding) {
        return Diagnosis.check(finding.key().finding()).isPresent() ? RESOLVE_AFTER : UNKNOWN_RESOLVE_AFTER;
    }

    /// Whether there is enough data to resolve a finding. The findings of a removed cluster, and of a node
    /// that is not a member, can always be resolved.
    private static boolean canEvaluate(ClusterSnapshot now, FindingKey key) {
        if (now.isViewMissing() && now.view().members().isEmpty()) {
            // Most checks compare a node with the view and find nothing without one.
            return false;
        }
        NodeId node = key.node();
        return now.view().wasRemoved()
                || (node != null && !now.isRegistered(node))
                || Diagnosis.check(key.finding())
                        .map(check -> check.canEvaluate(now, node))
                        .orElse(true);
    }
}
