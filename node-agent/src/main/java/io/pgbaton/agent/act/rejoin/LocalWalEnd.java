package io.pgbaton.agent.act.rejoin;

import io.pgbaton.agent.act.promote.ElectionResponder;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.observe.Observer;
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

    private static final long STANDS_STILL_NANOS = Duration.ofMillis(300).toNanos();

    private final Observer observer;
    private Lsn last = new Lsn(0);
    private long since = System.nanoTime();

    LocalWalEnd(Observer observer) {
        this.observer = observer;
    }

    /// Returns whether replay finished before the timeout and before `cancelled` became true.
    boolean reached(Duration patience, BooleanSupplier givesWay) {
        return Pause.until(() -> givesWay.getAsBoolean() || standsStill(observer.look()), patience, 50)
                && !givesWay.getAsBoolean();
    }

    private boolean standsStill(Observation seen) {
        Optional<FreezeAnswer.Position> position = ElectionResponder.position(seen);
        if (position.isEmpty() || !seen.runsAs(Role.STANDBY) || (seen.isDelayed() && !seen.streams())) {
            since = System.nanoTime();
            return false;
        }
        if (!position.get().replayed().equals(last)) {
            last = position.get().replayed();
            since = System.nanoTime();
        }
        return seen.streams() || System.nanoTime() - since > STANDS_STILL_NANOS;
    }
}
