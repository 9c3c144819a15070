package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Decides whether a node accepts a provisional view (rules T1, T2).
///
/// @param known the latest view that the node has read, stored or accepted
/// @param own its last heartbeat
/// @param granted whether a grant that it gave is still active
/// @param restoring whether its server is in a point-in-time recovery
public record TermConsent(
        ClusterView known, NodeState state, LeaseClock lease, Heartbeat own, boolean granted, boolean restoring) {

    /// Returns why the node refuses `proposed`.
    public Optional<String> objection(ClusterView proposed) {
        if (known.primary().isEmpty()
                || !known.admits(own.node(), own.beat().boot())
                || !proposed.admits(own.node(), own.beat().boot())) {
            return Optional.of("its agent is not registered in a stored view of the cluster");
        }
        if (known.policy().detached() != null) {
            return Optional.of("the cluster is detached");
        }
        if (known.term().equals(proposed.term())
                && known.primary().equals(proposed.primary())
                && !state.promised().isAbove(proposed.term())) {
            return Optional.empty();
        }
        Term highest = Term.highest(state.promised(), known.term());
        if (highest.isAtLeast(proposed.term())) {
            return Optional.of("it has promised term " + highest);
        }
        // The primary of a steady view is already writable, so a node that returns must follow it.
        return proposed.phase() instanceof Phase.Promoting promoting
                ? objectionToPromotion(proposed, promoting.cause() == Reason.EMERGENCY_PROMOTION)
                : Optional.empty();
    }

    private Optional<String> objectionToPromotion(ClusterView proposed, boolean emergency) {
        if (lease.begun() || own.servesAs(Role.PRIMARY)) {
            return Optional.of("it is running as the primary");
        }
        SystemId system = own.server().systemId();
        if (restoring || (system != null && !system.equals(proposed.reign().systemId()))) {
            return Optional.of("its data directory was restored or upgraded");
        }
        if (known.term().next().isAtLeast(proposed.term()) && !known.primary().equals(proposed.primary())) {
            return Optional.of("another node is the primary of term " + known.term());
        }
        if (known.version() > proposed.version()
                && known.servers().stream()
                        .anyMatch(server -> proposed.member(server.node()).isEmpty())) {
            return Optional.of("it knows a server that the proposing node does not");
        }
        return Optional.of("it has been in contact with a primary, or was started, within the last lease")
                .filter(_ -> emergency && granted);
    }

    /// Whether `proposed`, which the node accepts, replaces its view. A delayed message must not undo a completed
    /// promotion.
    public boolean isNews(ClusterView proposed) {
        return proposed.term().isAbove(known.term())
                || (known.policy().provisional() != null
                        && known.phase() instanceof Phase.Promoting
                        && proposed.phase() instanceof Phase.Steady);
    }

    /// Returns the view that the node stores for `proposed`. Parameters can run commands, so only a failover service
    /// may change them.
    public ClusterView trusted(ClusterView proposed) {
        return proposed.with(proposed.policy()
                .with(known.policy().managedState().with(proposed.policy().overrides())));
    }

    /// Whether the server of `other` may have commits that the server of `own` lacks, replayed or not.
    public static boolean hasReceivedMore(Heartbeat other, Heartbeat own) {
        return isAhead(
                other,
                own,
                wal -> Stream.of(wal.received(), wal.flushed(), wal.replayed())
                        .filter(Objects::nonNull)
                        .max(Comparator.naturalOrder()));
    }

    /// Whether the server of `other` may have records that the fenced primary `own` lacks (rule E1). A standby that
    /// has replayed exactly as far as the primary can only have the incomplete record that a crash leaves behind.
    public static boolean preventsResumption(Heartbeat other, Heartbeat own) {
        Function<Heartbeat.Wal, Optional<Lsn>> replayed = wal -> Optional.ofNullable(wal.replayed());
        return other.server().wal() == null
                || isAhead(other, own, replayed)
                || (hasReceivedMore(other, own) && isAhead(own, other, replayed));
    }

    private static boolean isAhead(Heartbeat other, Heartbeat own, Function<Heartbeat.Wal, Optional<Lsn>> position) {
        Heartbeat.Wal theirs = other.server().wal();
        Heartbeat.Wal mine = own.server().wal();
        if (theirs == null || position.apply(theirs).isEmpty()) {
            return false;
        }
        return mine == null
                || position.apply(mine).isEmpty()
                || Comparator.comparing(Heartbeat.Wal::timeline)
                                .thenComparing(wal -> position.apply(wal).orElseThrow())
                                .compare(theirs, mine)
                        > 0;
    }
}
