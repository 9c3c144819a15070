package io.pgbaton.assessment;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.util.Optional;

/// The reason why a node that promised cannot be chosen.
public enum Disqualification {
    PRIORITY_ZERO,
    MANUAL,
    OLDER_TIMELINE,
    LAG,
    /// The old primary's last position is unknown, so the lag limit cannot be checked (rule F5b).
    LAG_UNKNOWN,
    /// The lost primary did not need this node's grant, so it may still hold its lease through other grants (rule
    /// M1).
    GRANT_NOT_NEEDED,
    /// The node may lack acknowledged commits (rule F5).
    NOT_SYNCHRONOUS,
    /// `failover_validation_command` rejected the node.
    REFUSED_BY_VALIDATION,
    /// The node's agent reports that it is unable to promote its server.
    PROMOTION_BLOCKED,
    EVACUATED,
    STANDBY_SITE,
    /// The node holds WAL for the candidates, but is not one of them.
    NOT_ELECTABLE,
    /// The old primary lacks WAL that it had written (rule E1).
    RESTORED,
    /// The following reasons apply only while another node can be chosen.
    FAILED_BEFORE,
    OUTGOING,
    ASYNCHRONOUS,
    UNFIT;

    /// Returns the operator's order that excludes a standby (rules P4, P5).
    public static Optional<Disqualification> byOrders(ClusterView view, NodeId node, boolean switchesSite) {
        if (view.isEvacuated(node)) {
            return Optional.of(EVACUATED);
        }
        return view.isAtStandbySite(node) && !switchesSite ? Optional.of(STANDBY_SITE) : Optional.empty();
    }
}
