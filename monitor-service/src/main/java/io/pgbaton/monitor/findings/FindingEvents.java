package io.pgbaton.monitor.findings;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.FindingKey;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds the `finding_opened` and `finding_resolved` events. Their IDs derive from the shared `finding_id`, so
/// that an event sent twice is deduplicated.
final class FindingEvents {

    private FindingEvents() {}

    static ClusterEvent opened(ClusterSnapshot now, ClusterFinding found, OpenFinding open) {
        Map<String, String> data = data(now, open, found.measurement());
        data.put("advice", found.kind().advice());
        return event(
                now,
                open,
                EventKind.FINDING_OPENED,
                new ClusterEvent.Outcome(true, open.severity(), open.sentence(), data));
    }

    /// Builds the resolution event. `figure` is the value measured when the finding opened.
    static ClusterEvent resolved(
            ClusterSnapshot now, OpenFinding finding, ClusterFinding.@Nullable Measurement figure) {
        long seconds = Duration.between(finding.opened(), now.asOf()).toSeconds();
        Map<String, String> data = data(now, finding, figure);
        data.put("seconds", Long.toString(seconds));
        Severity severity = EventKind.FINDING_RESOLVED.severity();
        return event(
                now,
                finding,
                EventKind.FINDING_RESOLVED,
                new ClusterEvent.Outcome(true, severity, "Resolved: " + finding.sentence(), data));
    }

    private static Map<String, String> data(
            ClusterSnapshot now, OpenFinding open, ClusterFinding.@Nullable Measurement figure) {
        FindingKey key = open.key();
        Map<String, String> data = new TreeMap<>(Map.of("finding", key.finding(), "finding_id", open.id()));
        if (key.node() != null) {
            data.put("node_name", now.name(key.node()));
        }
        if (!key.thing().isEmpty()) {
            data.put("thing", key.thing());
        }
        if (figure != null) {
            data.put("figure", formatNumber(figure.value()));
            data.put("threshold", formatNumber(figure.limit()));
            Diagnosis.check(key.finding())
                    .flatMap(check -> check.kind().limit())
                    .ifPresent(limit -> data.put("unit", limit.quantity().unit()));
        }
        return data;
    }

    private static ClusterEvent event(
            ClusterSnapshot now, OpenFinding open, EventKind kind, ClusterEvent.Outcome outcome) {
        return new ClusterEvent(
                        open.id() + "-" + (kind == EventKind.FINDING_OPENED ? "opened" : "resolved"),
                        now.asOf(),
                        open.cluster(),
                        new ClusterEvent.Subject(
                                kind.wireName(), open.key().node(), now.view().term(), null),
                        outcome)
                .labelled(now.view().labels());
    }

    /// Formats a number without an exponent or trailing zeros.
    private static String formatNumber(double figure) {
        return new BigDecimal(figure)
                .setScale(3, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
