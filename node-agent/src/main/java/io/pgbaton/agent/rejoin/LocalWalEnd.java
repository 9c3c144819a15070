package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Role;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Waits until the end of the local WAL is known. After a crash, it is known only once the server has replayed
/// everything. That is assumed when the server streams, or when replay has been idle for a while and is not waiting
/// for `recovery_min_apply_delay`.
final class LocalWalEnd {

    private static final long IDLE_NANOS = Duration.ofMillis(300).toNanos();

    private final Observer observer;
    private Lsn lastReplayed = new Lsn(0);
    private long since = System.nanoTime();

    LocalWalEnd(Observer observer) {
        this.observer = observer;
    }

    /// Returns whether replay finished before the timeout and before `cancelled` became true.
    boolean await(Duration timeout, BooleanSupplier cancelled) {
        return Pause.until(() -> cancelled.getAsBoolean() || isReplayFinished(observer.observe()), timeout, 50)
                && !cancelled.getAsBoolean();
    }

    private boolean isReplayFinished(Observation observation) {
        Optional<FreezeAnswer.Position> position = ElectionResponder.position(observation);
        if (position.isEmpty()
                || !observation.runsAs(Role.STANDBY)
                || (observation.isDelayed() && !observation.streams())) {
            since = System.nanoTime();
            return false;
        }
        if (!position.get().replayed().equals(lastReplayed)) {
            lastReplayed = position.get().replayed();
            since = System.nanoTime();
        }
        return observation.streams() || System.nanoTime() - since > IDLE_NANOS;
    }
}
