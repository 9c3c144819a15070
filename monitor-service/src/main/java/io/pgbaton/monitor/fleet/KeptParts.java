package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import org.jspecify.annotations.Nullable;

/// A node describes itself nearly the same each time. What is as it was is kept from the description before: so that
/// of a large fleet few objects are new, and the garbage collector, which has everything wait, has little to move.
final class KeptParts {

    private KeptParts() {}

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
}
