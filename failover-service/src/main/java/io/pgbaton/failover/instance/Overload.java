package io.pgbaton.failover.instance;

import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports that the service reads heartbeats more slowly than they arrive. Updated by the decision thread and
/// read by any.
final class Overload {

    private static final Logger LOG = LoggerFactory.getLogger(Overload.class);
    private static final Duration BEHIND = Duration.ofSeconds(2);

    /// Lower than [#BEHIND], so that readiness does not flap.
    private static final Duration RECOVERED = Duration.ofMillis(500);

    private volatile Duration lag = Duration.ZERO;
    private volatile boolean behind;

    void update(Duration current) {
        boolean wasBehind = behind;
        lag = current;
        behind = current.compareTo(wasBehind ? RECOVERED : BEHIND) >= 0;
        if (behind != wasBehind) {
            problem().ifPresentOrElse(LOG::warn, () -> LOG.info("Caught up with the heartbeats"));
        }
    }

    Duration lag() {
        return lag;
    }

    Optional<String> problem() {
        return behind
                ? Optional.of("The failover service is " + lag.toMillis()
                        + " ms behind the heartbeats, which delays failovers."
                        + " If this persists, add CPU, heap or instances (docs/installation/sizing.md).")
                : Optional.empty();
    }
}
