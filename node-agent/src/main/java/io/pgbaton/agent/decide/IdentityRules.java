package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Optional;

/// Pure rules that check whether this agent and its data directory are the ones registered in the view (rule D2).
/// Used by the [Reconciler].
final class IdentityRules {

    private final MoveSituation situation;
    private final DecisionLog log;
    private final ClusterView view;

    IdentityRules(MoveSituation situation) {
        this.situation = situation;
        this.log = situation.log();
        this.view = log.view();
    }

    /// Returns the move for a mismatch, or empty if both match.
    Optional<Move> refuse() {
        return duplicateAgent().or(this::wrongSystem);
    }

    private Optional<Move> wrongSystem() {
        SystemId local = situation.server().systemId();
        SystemId clusterSystemId = view.reign().systemId();
        if (local == null || clusterSystemId == null || local.equals(clusterSystemId)) {
            return Optional.empty();
        }
        LeaseClock lease = situation.lease().clock();
        return lease.begun()
                ? Optional.of(new Move.Fence(
                        lease.term(), Move.ShutdownMode.AT_ONCE, "the cluster has another system identifier"))
                : Optional.of(new Move.Refuse("the data directory has system identifier " + local + ", but cluster "
                        + view.cluster() + " has " + clusterSystemId
                        + "; the data is left unchanged. Clone the node into an empty data directory."
                        + " If you upgraded it with pg_upgrade, run `pgbaton primary register --force` instead."));
    }

    /// Refuses to act if the view registers another agent for this node (rule D2). The failover service reports
    /// that. A writable server is left running only while it may be the one that the other agent manages.
    private Optional<Move> duplicateAgent() {
        String local = situation.history().installation();
        String registered = view.member(log.self())
                .map(ClusterView.Member::profile)
                .map(NodeProfile::installation)
                .orElse(local);
        boolean isDuplicate = local != null && !local.equals(registered);
        LeaseClock lease = situation.lease().clock();
        if (isDuplicate && lease.begun()) {
            // The `installation` file was lost but `lease` was not. This agent's renewals would be ignored.
            return Optional.of(new Move.Fence(
                    lease.term(),
                    Move.ShutdownMode.AT_ONCE,
                    "another agent is registered for this node, so this agent's lease cannot be renewed"));
        }
        if (isDuplicate
                && log.isSelfPrimary()
                && log.orders().openElection().isPresent()
                && situation.server().state() == ServerState.RUNNING) {
            // Standbys that still stream from this server consider the primary alive and do not promise (rule F3).
            return Optional.of(new Move.Fence(
                    view.term(),
                    Move.ShutdownMode.AT_ONCE,
                    "an election is open to replace this node's previous agent"));
        }
        boolean writable = situation.server().state() == ServerState.RUNNING
                && situation.server().is(Role.PRIMARY);
        boolean mayBeManagedByOther = log.isSelfPrimary()
                && log.orders().openElection().isEmpty()
                && !situation.lease().isValid();
        return isDuplicate && (!writable || mayBeManagedByOther)
                ? Optional.of(new Move.Refuse(
                        "another agent is registered for node " + log.self() + " of cluster " + view.cluster() + " at "
                                + view.member(log.self())
                                        .map(member ->
                                                member.profile().address().url())
                                        .orElse("?")
                                + ". Stop this agent or give it a unique node_id. If the other agent is permanently gone,"
                                + " this agent takes over automatically once it is reachable at its advertised_peer_url.",
                        false))
                : Optional.empty();
    }
}
