package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.report.Heartbeat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A node says nearly the same each second. What is as it was is kept from the heartbeat before: so that of a
/// large fleet few objects are new, and the garbage collector, which has everything wait, has little to move.
final class KeptParts {

    private KeptParts() {}

    /// Equal to `next`; `last` is what the same run of the same agent said before.
    static Heartbeat of(Heartbeat next, Heartbeat last) {
        return new Heartbeat(
                last.cluster(),
                last.node(),
                new Heartbeat.Beat(
                        last.beat().boot(), next.beat().sequence(), next.beat().intervalMillis()),
                next.standing().equals(last.standing()) ? last.standing() : next.standing(),
                server(next.server(), last.server()),
                next.sight());
    }

    private static Heartbeat.Server server(Heartbeat.Server next, Heartbeat.Server last) {
        return new Heartbeat.Server(
                next.state(),
                next.role(),
                kept(next.systemId(), last.systemId()),
                kept(next.wal(), last.wal()),
                kept(next.replication(), last.replication()),
                next.copying(),
                next.unansweredMillis());
    }

    private static <T> @Nullable T kept(@Nullable T next, @Nullable T last) {
        return Objects.equals(next, last) ? last : next;
    }
}
