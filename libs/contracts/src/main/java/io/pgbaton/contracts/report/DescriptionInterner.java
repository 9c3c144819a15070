package io.pgbaton.contracts.report;

import io.pgbaton.contracts.vitals.ServerVitals;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reuses the unchanged parts of a node's previous description. Descriptions rarely change, so this reduces the
/// number of new long-lived objects and shortens GC pauses in a large fleet.
public final class DescriptionInterner {

    private DescriptionInterner() {}

    /// Returns a description equal to `next`. The server settings and the profile, which make up most of it, are
    /// shared with `last` if unchanged.
    public static NodeDescribed intern(NodeDescribed next, NodeDescribed last) {
        return new NodeDescribed(
                last.cluster(),
                last.node(),
                next.boot().equals(last.boot()) ? last.boot() : next.boot(),
                next.profile().equals(last.profile()) ? last.profile() : next.profile(),
                readiness(next.readiness(), last.readiness()),
                next.pooler(),
                next.condition(),
                next.clock(),
                next.parameters(),
                Objects.equals(next.agent(), last.agent()) ? last.agent() : next.agent(),
                Objects.equals(next.fitness(), last.fitness()) ? last.fitness() : next.fitness());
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
                new ServerVitals(
                        now.volumes(),
                        now.slots(),
                        now.archiveFailedAt(),
                        now.ages(),
                        before.settings(),
                        now.logicalSlots(),
                        now.pendingRestart(),
                        now.unloggedRelations(),
                        now.slotsOmitted(),
                        now.startedAt(),
                        now.synchronousStandbys(),
                        now.binaries()),
                next.promotionBlocker(),
                next.oldestSession());
    }
}
