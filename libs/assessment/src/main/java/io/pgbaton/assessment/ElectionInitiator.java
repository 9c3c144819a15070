package io.pgbaton.assessment;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The initiator of an election. An operator may choose a node with `failover=manual` and may accept data loss.
public sealed interface ElectionInitiator {

    /// The prefix of the request ID of a switchover at shutdown.
    String SHUTDOWN = "shutdown.";

    record Automatic() implements ElectionInitiator {}

    /// `to` is the requested node, or null for the best candidate.
    record ByOperator(@Nullable NodeId to) implements ElectionInitiator {}

    /// The election after a failed promotion is automatic, as is the switchover at a shutdown.
    static ElectionInitiator of(Phase.Freezing freezing) {
        boolean operator = freezing.cause() == Reason.SWITCHOVER_REQUESTED || isEmergency(freezing);
        Phase.Switchover switchover = freezing.switchover();
        return operator && switchover != null && !isShutdown(switchover)
                ? new ByOperator(switchover.to())
                : new Automatic();
    }

    /// Whether an administrator has requested this election to replace a lost primary.
    static boolean isEmergency(Phase.Freezing freezing) {
        return freezing.cause() == Reason.CHOSEN_BY_OPERATOR || freezing.cause() == Reason.LOSS_ACCEPTED;
    }

    /// Whether a hold on automatic failover lets this election choose only the view's primary (rule F11).
    static boolean isResumption(Phase.Freezing freezing) {
        return freezing.cause() == Reason.FAILED_OVER_LATELY
                || freezing.cause() == Reason.PAUSED
                || freezing.cause() == Reason.RESTART_IN_PLACE;
    }

    /// Identifies the switchover away from a primary that is shutting down, which no operator has requested.
    static Phase.Switchover shutdownOf(ClusterView view) {
        return new Phase.Switchover(
                new RequestId(SHUTDOWN
                        + UUID.nameUUIDFromBytes(
                                (view.cluster() + "/" + view.version()).getBytes(StandardCharsets.UTF_8))),
                null);
    }

    static boolean isShutdown(Phase.Switchover switchover) {
        return switchover.to() == null && switchover.request().value().startsWith(SHUTDOWN);
    }
}
