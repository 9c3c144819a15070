package io.pgbaton.notifier.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What follows from something else that is wrong in the same cluster, and is no news beside it.
public final class Causes {

    /// No further apart do a cause and what follows from it begin.
    private static final Duration TOGETHER = Duration.ofMinutes(5);

    /// The monitor resolves a finding a minute after it has gone, and so long after its cause.
    private static final Duration FOUND_STILL = Duration.ofMinutes(2);

    /// The findings that say no more than that the primary is lost, or what that does to the others.
    private static final Set<String> OF_LOST_PRIMARY = Set.of(
            "no_primary",
            "cluster_halted",
            "failover_lasting",
            "primary_agent_silent",
            "node_silent",
            "standby_down",
            "standby_detached",
            "no_electable_standby");

    /// Likewise of a node that is down.
    private static final Set<String> OF_NODE_DOWN =
            Set.of("node_silent", "standby_down", "standby_detached", "standby_lagging");

    private Causes() {}

    /// The first of `others` that lasts, began about the same time and explains it.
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
                    // none is left: each one that is down is missing there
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

    /// The standby itself, or its upstream, whose event it is.
    private static boolean isAtEitherEnd(String node, Incident detached) {
        return node.equals(detached.node()) || node.equals(IncidentKey.node(detached.latest()));
    }
}
