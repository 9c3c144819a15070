package io.pgbaton.agent.decide;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.ViewOffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The state of this cluster's decision log, built record by record: the current view and the commands for this
/// node. Records that are not based on the current version are counted and ignored (rules S2, O4).
///
/// `lost` is true from when the decision log is found to be new or expired until it has a view again (rule O6).
/// Meanwhile the node keeps its previous view, but no claim is valid.
public record DecisionLog(NodeId self, ClusterView view, PendingCommands orders, long ignored, boolean lost) {

    public static DecisionLog unread(ClusterId cluster, NodeId self) {
        return new DecisionLog(self, ClusterView.empty(cluster), PendingCommands.NONE, 0, false);
    }

    public DecisionLog markedLost() {
        return new DecisionLog(self, view, orders, ignored, true);
    }

    /// Returns the log on which a node acts after it has accepted `provisional` (rule T1). Like a lost log, it
    /// upholds no claim and is offered to the failover service.
    public DecisionLog under(ClusterView provisional) {
        boolean promoting = provisional.isPrimary(self) && provisional.phase() instanceof Phase.Promoting;
        // Version 0 keeps the new primary from reporting a synchronous set that it has not verified (rule F5).
        return new DecisionLog(
                self,
                provisional,
                promoting
                        ? PendingCommands.NONE.with(
                                new Decision.Promote(view.cluster(), 0, provisional.term(), self, null))
                        : PendingCommands.NONE,
                ignored,
                true);
    }

    public DecisionLog read(Decision decision) {
        if (!decision.cluster().equals(view.cluster())) {
            return this;
        }
        return switch (decision) {
            case Decision.ViewChanged changed -> isSuccessor(changed) ? withView(changed.view()) : ignore();
            case Decision.Freeze freeze -> isOpen(freeze) ? with(orders.with(freeze)) : ignore();
            // A claim changes no state. [#upholds] decides whether it is valid at this position.
            case Decision.Claim _, Decision.Inspect _ -> this;
            case Decision.NodeCommand command -> isCurrent(command) ? withCommand(command) : ignore();
        };
    }

    /// Whether a view change applies. A reader that starts in the middle of the decision log accepts the first view
    /// it reads (rule O5). Later views must be based on the current one, so the daily rewrite of the current view
    /// has no effect.
    private boolean isSuccessor(Decision.ViewChanged changed) {
        long version = changed.view().version();
        // In a new decision log, only a restore takes this node back to an older view.
        boolean replaces =
                lost && (version >= view.version() || view.wasRemoved() || changed.reason() == Reason.VIEW_RESTORED);
        boolean first = view.version() == 0 || replaces;
        return version == changed.basedOn() + 1
                && (first || changed.basedOn() == view.version())
                && (replaces || changed.view().term().isAtLeast(view.term()));
    }

    /// Whether `claim` is valid as the next record (rule L1c): its node is the view's primary, its term is the
    /// view's term, and no election is open. The failover service and all agents apply the same rule.
    public boolean upholds(Decision.Claim claim) {
        boolean isPrimaryOfTerm = !lost
                && claim.cluster().equals(view.cluster())
                && view.isPrimary(claim.node())
                && claim.term().equals(view.term());
        return isPrimaryOfTerm
                && switch (view.phase()) {
                    case Phase.Steady _, Phase.Stopping _, Phase.Promoting _ -> true;
                    case Phase.Unregistered _, Phase.Freezing _, Phase.Halted _ -> false;
                };
    }

    /// Returns the term of the open election, or else the view's term.
    public Term newestTerm() {
        return orders.openElection().map(Decision.Freeze::term).orElse(view.term());
    }

    /// Returns the lowest term for which a newly started agent may vote (rule L8). If an election is open or
    /// halted, an earlier agent process may have promised its term, and a lost or restored state directory would
    /// not show that.
    public Term lowestVotableTerm() {
        return switch (view.phase()) {
            case Phase.Freezing _, Phase.Halted _ -> view.term().next();
            case Phase.Unregistered _, Phase.Steady _, Phase.Stopping _, Phase.Promoting _ -> view.term();
        };
    }

    /// Returns the offer that this node sends while the decision log has no view (rule O6). `stored` is the view on
    /// its disk.
    public Optional<ViewOffer> offer(Optional<ClusterView> stored, String boot, boolean leaseHeld) {
        Optional<ClusterView> known =
                view.version() == 0 ? stored : Optional.of(view).filter(_ -> lost);
        return known.filter(copy -> copy.cluster().equals(view.cluster()) && !copy.wasRemoved())
                .map(copy -> new ViewOffer(
                        view.cluster(),
                        self,
                        boot,
                        new String(JsonCodec.write(copy), StandardCharsets.UTF_8),
                        leaseHeld));
    }

    /// Whether the decision log has superseded a promotion of this node in `term` (rules S2, F9).
    public boolean supersedes(Term term) {
        return newestTerm().isAbove(term) || !isSelfPrimary();
    }

    private boolean isCurrent(Decision command) {
        return view.version() > 0 && command.basedOn() == view.version();
    }

    /// Whether the freeze belongs to the election opened by the current view. A freeze for another term comes from
    /// a competing view that lost (rule O4). Two views can have the same version, and a promise for the losing term
    /// could never be withdrawn.
    private boolean isOpen(Decision.Freeze freeze) {
        return isCurrent(freeze)
                && view.phase() instanceof Phase.Freezing freezing
                && freezing.next().equals(freeze.term());
    }

    private DecisionLog withView(ClusterView next) {
        return new DecisionLog(self, next, orders.withView(next), ignored, false);
    }

    private DecisionLog withCommand(Decision.NodeCommand command) {
        return command.node().equals(self) ? with(orders.with(command)) : this;
    }

    /// Marks a one-time service action as done.
    public DecisionLog served(Decision.Serve done) {
        return with(orders.served(done));
    }

    public DecisionLog withoutReinit() {
        return with(orders.withoutReinit());
    }

    private DecisionLog with(PendingCommands changed) {
        return new DecisionLog(self, view, changed, ignored, lost);
    }

    private DecisionLog ignore() {
        return new DecisionLog(self, view, orders, ignored + 1, lost);
    }

    /// Returns the `stored` view while this log has not been read up to it.
    public ClusterView latestView(Optional<ClusterView> stored) {
        return stored.filter(copy -> copy.term().isAbove(view.term())
                        || (copy.term().equals(view.term()) && copy.version() > view.version()))
                .orElse(view);
    }

    /// Whether the pending rejoin, if any, permits a clone.
    public boolean permitsClone() {
        return orders.pending(Decision.Rejoin.class)
                .map(rejoin -> rejoin.how().cloneAllowed())
                .orElse(true);
    }

    public boolean isSelfPrimary() {
        return view.isPrimary(self);
    }

    /// Returns the view's primary, unless it is this node.
    public Optional<NodeId> otherPrimary() {
        return view.primary().filter(node -> !node.equals(self));
    }

    /// Returns the node to stream from: the upstream in the view, else the one in the last command (for a node that
    /// is not in the view yet), else the primary.
    public Optional<NodeId> upstream() {
        Optional<NodeId> assigned = view.member(self)
                .flatMap(member -> Optional.ofNullable(member.upstream()))
                .or(orders::commandedUpstream)
                .filter(node -> !node.equals(self) && view.member(node).isPresent());
        return assigned.or(this::otherPrimary);
    }
}
