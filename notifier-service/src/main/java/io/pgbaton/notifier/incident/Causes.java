package io.pgbaton.notifier.incident;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What follows from something else that is wrong in the same cluster, and is no news beside it.
public final class Causes {

    /// No further apart do a cause and what follows from it begin.
    private static final Duration TOGETHER = Duration.ofMinutes(5);

    private Causes() {}

    /// The first of `others` that is open, began about the same time and explains it.
    public static Optional<Incident> of(Incident effect, List<Incident> others) {
        return others.stream()
                .filter(cause -> !cause.isOver() && beganTogether(cause, effect) && explains(cause, effect))
                .findFirst();
    }

    private static boolean beganTogether(Incident cause, Incident effect) {
        Duration apart = Duration.between(cause.course().since(), effect.course().since());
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
                })
                .orElse(false);
    }

    /// The standby itself, or its upstream, whose event it is.
    private static boolean isAtEitherEnd(String node, Incident detached) {
        return node.equals(detached.node()) || node.equals(IncidentKey.node(detached.latest()));
    }
}
