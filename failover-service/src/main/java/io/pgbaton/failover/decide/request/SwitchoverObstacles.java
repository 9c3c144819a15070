package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;
import java.util.Optional;

/// Finds conditions that make a switchover slow or harmful, from the readiness that agents report every ten
/// seconds. A missing report, from an older agent or a server that has just started, is not an obstacle.
record SwitchoverObstacles(Situation situation) {

    /// Returns a condition on the primary that would delay a clean shutdown or abort work.
    Optional<String> find() {
        FailoverRules.SwitchoverLimits limits = situation.rules().options().switchoverLimits();
        String name = situation.primaryName();
        Optional<Readiness> primary = situation.of(situation.primary()).readiness();
        if (primary.isEmpty()) {
            return Optional.empty();
        }
        Readiness ready = primary.get();
        Long waiting = ready.archiveReady();
        if (waiting != null && waiting > limits.archiveReady()) {
            return Optional.of(waiting + " WAL segments of " + name + " are waiting to be archived (the limit is "
                    + limits.archiveReady() + "), and the new primary may no longer have them");
        }
        if (ready.preparedTransactions() > 0) {
            return Optional.of(name + " has " + ready.preparedTransactions()
                    + " prepared transactions that would stay open; commit them or roll them back");
        }
        long seconds = ready.oldestTransactionMillis() / 1_000;
        return seconds >= limits.oldestTransaction().toSeconds()
                ? Optional.of("a transaction on " + name + " has been open for " + seconds + " s and would be aborted")
                : Optional.empty();
    }

    /// Returns a resource that the candidate lacks as a primary. Forcing the switchover does not override a lack of
    /// WAL senders or replication slots.
    Optional<String> find(NodeId candidate, boolean forced) {
        String name = situation.name(candidate);
        Optional<String> blocker = situation.of(candidate).promotionBlocker();
        if (blocker.isPresent()) {
            return Optional.of(name + " cannot be promoted: " + blocker.get());
        }
        Optional<Readiness.Spare> known = situation.of(candidate).readiness().map(Readiness::spare);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        Readiness.Spare spare = known.get();
        long followers = followers(candidate);
        if (spare.walSenders() < followers) {
            return Optional.of(name + " has " + spare.walSenders() + " free WAL senders for " + followers
                    + " standbys; increase max_wal_senders");
        }
        if (spare.slots() < followers) {
            return Optional.of(name + " has " + spare.slots() + " free replication slots for " + followers
                    + " standbys; increase max_replication_slots");
        }
        long minimum = situation.rules().options().switchoverLimits().spareWalBytes();
        return spare.walBytes() < minimum && !forced
                ? Optional.of(name + " has " + spare.walBytes() + " bytes of disk space free for WAL, less than "
                        + minimum + "; use --force to switch over anyway")
                : Optional.empty();
    }

    /// Returns a warning that names the logical slots of the primary that `candidate` has no usable copy of.
    Optional<String> lostSlots(NodeId candidate) {
        List<String> lost = vitals(situation.primary()).stream()
                .flatMap(primary ->
                        vitals(candidate).map(primary::logicalSlotsMissingOn).orElse(primary.logicalSlots()).stream())
                .map(ServerVitals.LogicalSlot::name)
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("warning: " + situation.name(candidate)
                        + " has no usable copy of these logical replication slots, which are lost if it is promoted: "
                        + String.join(", ", lost));
    }

    private Optional<ServerVitals> vitals(NodeId node) {
        return situation.of(node).readiness().map(Readiness::vitals);
    }

    /// Counts the nodes that will start to stream from the candidate.
    private long followers(NodeId candidate) {
        return situation.view().members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> !member.node().equals(candidate))
                .filter(member -> followsPrimary(member, candidate))
                .count();
    }

    private boolean followsPrimary(ClusterView.Member member, NodeId candidate) {
        return situation.view().isPrimary(member.node())
                || (!candidate.equals(member.upstream()) && situation.primary().equals(member.upstream()));
    }
}
