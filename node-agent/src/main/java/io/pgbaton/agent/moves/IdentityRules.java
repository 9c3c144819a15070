package io.pgbaton.agent.moves;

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

    private final MoveSituation now;
    private final DecisionLog log;
    private final ClusterView view;

    IdentityRules(MoveSituation now) {
        this.now = now;
        this.log = now.log();
        this.view = log.view();
    }

    /// Returns the move for a mismatch, or empty if both match.
    Optional<Move> refuse() {
        return secondAgent().or(this::anotherSystem);
    }

    private Optional<Move> anotherSystem() {
        SystemId own = now.server().systemId();
        SystemId ofCluster = view.reign().systemId();
        return own == null || ofCluster == null || own.equals(ofCluster)
                ? Optional.empty()
                : Optional.of(new Move.Refuse("the data directory has system identifier " + own + ", but cluster "
                 + view.cluster() + " has " + ofCluster + "; the data is left unchanged. Clone the node into an empty"
                 + " data directory."));
    }

    /// Refuses to act if the view registers another agent for this node (rule D2). The failover service reports
    /// that. A writable server is left running only while it may be the one that the other agent manages.
    private Optional<Move> secondAgent() {
        String own = now.past().installation();
        String inForce = view.member(log.me())
                .map(ClusterView.Member::profile)
                .map(NodeProfile::installation)
                .orElse(own);
        boolean second = own != null && !own.equals(inForce);
        LeaseClock lease = now.lease().clock();
        if (second && lease.begun()) {
            // The `installation` file was lost but `lease` was not. This agent's renewals would be ignored.
            return Optional.of(new Move.Fence(
                    lease.term(),
                    Move.How.AT_ONCE,
                    "another agent is registered for this node, so this agent's lease cannot be renewed"));
        }
        if (second
                && log.iAmPrimary()
                && log.orders().openElection().isPresent()
                && now.server().state() == ServerState.RUNNING) {
            // Standbys that still stream from this server consider the primary alive and do not promise (rule F3).
            return Optional.of(new Move.Fence(
                    view.term(), Move.How.AT_ONCE, "an election is open to replace this node's previous agent"));
        }
        boolean writable =
                now.server().state() == ServerState.RUNNING && now.server().is(Role.PRIMARY);
        boolean perhapsItsServer = log.iAmPrimary()
                && log.orders().openElection().isEmpty()
                && !now.lease().holds();
        return second && (!writable || perhapsItsServer)
                ? Optional.of(new Move.Refuse(
                        "another agent is registered for node " + log.me() + " of cluster " + view.cluster() + " at "
                                + view.member(log.me())
                                        .map(member ->
                                                member.profile().address().url())
                                        .orElse("?")
                                + ". Stop this agent or give it a unique node_id. If the other agent is permanently gone,"
                                 + " this agent takes over automatically once it is reachable at its advertised_peer_url.",
                        false))
                : Optional.empty();
    }
}
