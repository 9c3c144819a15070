package io.pgbaton.notifier.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Inhibits notifications for an incident that is a consequence of another incident in the same cluster.
public final class InhibitionRules {

    /// An incident inhibits another only if they started within this time of each other.
    private static final Duration MAX_START_GAP = Duration.ofMinutes(5);

    /// The monitor resolves a finding one minute after it clears, so inhibition must outlast the source incident.
    private static final Duration FINDING_RESOLUTION_LAG = Duration.ofMinutes(2);

    /// A server that has started needs this long to stream and to become synchronous again.
    private static final Duration REATTACH_TIME = Duration.ofSeconds(30);

    /// Findings that only restate the loss of the primary or its effect on the other nodes.
    private static final Set<String> INHIBITED_BY_PRIMARY_LOST = Set.of(
            "no_primary",
            "cluster_halted",
            "failover_lasting",
            "primary_agent_silent",
            "node_silent",
            "standby_down",
            "standby_detached",
            "no_electable_standby");

    /// Findings that only restate that a node is down.
    private static final Set<String> INHIBITED_BY_NODE_DOWN =
            Set.of("node_silent", "standby_down", "standby_detached", "standby_lagging");

    /// Findings about a lack of standbys, to which every node that is down contributes.
    private static final Set<String> INHIBITED_BY_ANY_NODE_DOWN =
            Set.of("no_electable_standby", "synchronous_degraded");

    private InhibitionRules() {}

    /// Returns the first of `others` that is active, started at about the same time and inhibits the incident.
    public static Optional<Incident> findInhibitor(Incident target, List<Incident> others, Instant now) {
        return others.stream()
                .filter(source ->
                        isActive(source, target, now) && startedTogether(source, target) && inhibits(source, target))
                .findFirst();
    }

    /// Whether `target` is a finding that the monitor may have been unable to resolve because of a Kafka outage.
    public static boolean isStale(Incident target, Incident outage, Instant now) {
        return target.is(IncidentKind.FINDING)
                && !target.isResolved()
                && target.timeline().since().isBefore(outage.timeline().since())
                && isActive(outage, target, now);
    }

    /// Whether `source` is about a node that has returned, or that was shut down cleanly and still has time to return.
    /// The time counts from the first stop, so that a flapping node cannot inhibit its findings indefinitely.
    public static boolean isReboot(Incident source, Instant now) {
        Instant due = source.timeline().since().plus(IncidentRules.REBOOT_TIME);
        return source.is(IncidentKind.NODE_DOWN)
                && (source.isResolved()
                        ? now.isBefore(due.plus(FINDING_RESOLUTION_LAG))
                        : IncidentRules.isCleanShutdown(source.latest()) && now.isBefore(due));
    }

    private static boolean isActive(Incident source, Incident target, Instant now) {
        Instant resolvedAt = source.timeline().resolvedAt();
        if (!source.isResolved() || resolvedAt == null) {
            return !source.isResolved();
        }
        return target.is(IncidentKind.FINDING)
                ? now.isBefore(resolvedAt.plus(FINDING_RESOLUTION_LAG))
                : source.is(IncidentKind.NODE_DOWN) && now.isBefore(resolvedAt.plus(REATTACH_TIME));
    }

    private static boolean startedTogether(Incident source, Incident target) {
        Duration gap =
                Duration.between(source.timeline().since(), target.timeline().since());
        return gap.abs().compareTo(MAX_START_GAP) <= 0;
    }

    private static boolean inhibits(Incident source, Incident target) {
        boolean lost = source.is(IncidentKind.PRIMARY_LOST);
        boolean down = source.is(IncidentKind.NODE_DOWN);
        return IncidentKind.named(target.key().what())
                .map(kind -> switch (kind) {
                    case PRIMARY_LOST, KAFKA_UNREACHABLE -> false;
                    case NODE_DOWN, SERVER_DEGRADED -> lost;
                    case STANDBY_DETACHED -> lost || (down && isStandbyOrUpstream(source.node(), target));
                    // No synchronous standby is left, so any node that is down contributes to it.
                    case NO_SYNCHRONOUS_STANDBY -> lost || down;
                    case FINDING -> inhibitsFinding(source, target.key().segment(0), target.node());
                })
                .orElse(false);
    }

    private static boolean inhibitsFinding(Incident source, String finding, String node) {
        boolean sameNode = !node.isEmpty() && node.equals(source.node());
        return IncidentKind.named(source.key().what())
                .map(kind -> switch (kind) {
                    case PRIMARY_LOST -> INHIBITED_BY_PRIMARY_LOST.contains(finding);
                    case NODE_DOWN ->
                        (sameNode && INHIBITED_BY_NODE_DOWN.contains(finding))
                                || INHIBITED_BY_ANY_NODE_DOWN.contains(finding);
                    case STANDBY_DETACHED -> sameNode && finding.equals("standby_detached");
                    case SERVER_DEGRADED ->
                        sameNode && (finding.equals("server_degraded") || finding.equals("slot_unused"));
                    case NO_SYNCHRONOUS_STANDBY -> finding.equals("synchronous_degraded");
                    case FINDING, KAFKA_UNREACHABLE -> false;
                })
                .orElse(false);
    }

    /// Whether the node is the detached standby or the upstream that reported it.
    private static boolean isStandbyOrUpstream(String node, Incident detached) {
        return node.equals(detached.node()) || node.equals(IncidentKey.node(detached.latest()));
    }
}
