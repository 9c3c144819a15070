package io.pgbaton.notifier.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Inhibits notifications for an incident that is a consequence of another incident in the same cluster.
public final class Causes {

    /// An incident inhibits another only if they started within this time of each other.
    private static final Duration TOGETHER = Duration.ofMinutes(5);

    /// The monitor resolves a finding one minute after it clears, so inhibition must outlast the source incident.
    private static final Duration FOUND_STILL = Duration.ofMinutes(2);

    /// Findings that only restate the loss of the primary or its effect on the other nodes.
    private static final Set<String> OF_LOST_PRIMARY = Set.of(
            "no_primary",
            "cluster_halted",
            "failover_lasting",
            "primary_agent_silent",
            "node_silent",
            "standby_down",
            "standby_detached",
            "no_electable_standby");

    /// Findings that only restate that a node is down.
    private static final Set<String> OF_NODE_DOWN =
            Set.of("node_silent", "standby_down", "standby_detached", "standby_lagging");

    private Causes() {}

    /// Returns the first of `others` that is active, started at about the same time and inhibits the incident.
    public static Optional<Incident> of(Incident effect, List<Incident> others, Instant now) {
        return others.stream()
                .filter(cause -> lasts(cause, effect, now) && beganTogether(cause, effect) && explains(cause, effect))
                .findFirst();
    }

    private static boolean lasts(Incident cause, Incident effect, Instant now) {
        Instant over = cause.course().over();
        return !cause.isOver()
                || (effect.is(IncidentKind.FINDING) && over != null && now.isBefore(over.plus(FOUND_STILL)));
    }

    private static boolean beganTogether(Incident cause, Incident effect) {
        Duration apart =
                Duration.between(cause.course().since(), effect.course().since());
        return apart.abs().compareTo(TOGETHER) <= 0;
    }

    private static boolean explains(Incident cause, Incident effect) {
        boolean lost = cause.is(IncidentKind.PRIMARY_LOST);
        boolean down = cause.is(IncidentKind.NODE_DOWN);
        return IncidentKind.named(effect.key().what())
                .map(kind -> switch (kind) {
                    case PRIMARY_LOST -> false;
                    case NODE_DOWN, SERVER_DEGRADED -> lost;
                    case STANDBY_DETACHED -> lost || (down && isAtEitherEnd(cause.node(), effect));
                    // No synchronous standby is left, so any node that is down contributes to it.
                    case NO_SYNCHRONOUS_STANDBY -> lost || down;
                    case FINDING -> explainsFinding(cause, effect.key().part(0), effect.node());
                })
                .orElse(false);
    }

    private static boolean explainsFinding(Incident cause, String finding, String node) {
        boolean itsOwn = !node.isEmpty() && node.equals(cause.node());
        return IncidentKind.named(cause.key().what())
                .map(kind -> switch (kind) {
                    case PRIMARY_LOST -> OF_LOST_PRIMARY.contains(finding);
                    case NODE_DOWN -> itsOwn && OF_NODE_DOWN.contains(finding);
                    case STANDBY_DETACHED -> itsOwn && finding.equals("standby_detached");
                    case SERVER_DEGRADED ->
                        itsOwn && (finding.equals("server_degraded") || finding.equals("slot_unused"));
                    case NO_SYNCHRONOUS_STANDBY -> finding.equals("synchronous_degraded");
                    case FINDING -> false;
                })
                .orElse(false);
    }

    /// Whether the node is the detached standby or the upstream that reported it.
    private static boolean isAtEitherEnd(String node, Incident detached) {
        return node.equals(detached.node()) || node.equals(IncidentKey.node(detached.latest()));
    }
}
