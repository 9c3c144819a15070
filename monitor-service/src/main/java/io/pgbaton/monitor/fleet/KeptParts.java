package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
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

    /// Equal to `next`. The settings of a server and its profile are most of a description, and hardly ever change.
    static NodeDescribed of(NodeDescribed next, NodeDescribed last) {
        return new NodeDescribed(
                last.cluster(),
                last.node(),
                next.boot().equals(last.boot()) ? last.boot() : next.boot(),
                next.profile().equals(last.profile()) ? last.profile() : next.profile(),
                readiness(next.readiness(), last.readiness()),
                next.pooler(),
                next.condition(),
                next.clock());
    }

    private static @Nullable Readiness readiness(@Nullable Readiness next, @Nullable Readiness last) {
        ServerVitals now = next == null ? null : next.vitals();
        ServerVitals before = last == null ? null : last.vitals();
        if (next == null || now == null || before == null || !now.settings().equals(before.settings())) {
            return next;
        }
        return new Readiness(
                next.archiveReady(),
                next.preparedTransactions(),
                next.oldestTransactionMillis(),
                next.spare(),
                next.unconfirmed(),
                new ServerVitals(now.volumes(), now.slots(), now.archiveFailedAt(), now.ages(), before.settings()));
    }

    private static <T> @Nullable T kept(@Nullable T next, @Nullable T last) {
        return Objects.equals(next, last) ? last : next;
    }
}
