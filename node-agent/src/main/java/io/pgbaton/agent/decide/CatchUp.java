package io.pgbaton.agent.decide;

import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Role;
import org.jspecify.annotations.Nullable;

/// Decides when a replaced data directory has every commit that its predecessor may have confirmed (rule E2).
///
/// The target is the first position that the primary publishes while the new directory streams from it. It does not
/// move afterward, so that a standby under constant load can reach it.
public final class CatchUp {

    private @Nullable PrimaryPosition target;

    /// `published` is the position that the primary has sent since the previous call, if any.
    public boolean isComplete(Heartbeat own, @Nullable PrimaryPosition published) {
        Heartbeat.Wal wal = own.server().wal();
        Heartbeat.Replication replication = own.server().replication();
        if (!own.servesAs(Role.STANDBY)
                || wal == null
                || replication == null
                || !"streaming".equals(replication.receiver())) {
            target = null;
            return false;
        }
        if (target == null || !target.term().equals(own.standing().term())) {
            target = published != null && published.term().equals(own.standing().term()) ? published : null;
        }
        boolean complete = target != null
                && !target.isBeyond(wal.timeline(), WalEnd.lowerBound(wal, null).furthest());
        if (complete) {
            target = null;
        }
        return complete;
    }
}
