package io.pgbaton.simulation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks that a request that names a node promotes that node or none. A previous primary may resume (rule F12).
final class RequestedNodes {

    private final Map<RequestId, Request.Wish> wishes = new HashMap<>();
    private Optional<NodeId> lastPrimary = Optional.empty();

    void submitted(RequestId id, Request.Wish wish) {
        wishes.put(id, wish);
    }

    /// An accepted loss also covers the next candidate, if the promotion of the first one fails.
    boolean acceptsLoss(Phase.@Nullable Switchover request) {
        return request != null && wishes.get(request.request()) instanceof Request.AcceptLoss;
    }

    /// Whether the request overrides the lag limit. An ordinary switchover does not.
    boolean permitsLoss(Phase.@Nullable Switchover request) {
        Request.Wish wish = request == null ? null : wishes.get(request.request());
        return wish instanceof Request.AcceptLoss
                || wish instanceof Request.PromoteStandby
                || (wish instanceof Request.Switchover switchover && switchover.byForce());
    }

    /// `lastWriter` is the node that accepted writes most recently, which the view may not have confirmed.
    void decided(ClusterView view, Optional<NodeId> lastWriter) {
        if (view.phase() instanceof Phase.Steady) {
            lastPrimary = view.primary();
        }
        if (!(view.phase() instanceof Phase.Promoting promoting) || promoting.switchover() == null) {
            return;
        }
        NodeId named = switch (wishes.get(promoting.switchover().request())) {
            case Request.Switchover switchover -> switchover.to();
            case Request.AcceptLoss accept -> accept.to();
            case Request.PromoteStandby promote -> promote.to();
            case null, default -> null;
        };
        if (named != null
                && !view.isPrimary(named)
                && !view.primary().equals(lastPrimary)
                && !view.primary().equals(lastWriter)) {
            throw new Violation("F12: a request for n" + named + " promotes n"
                    + view.primary().orElseThrow());
        }
    }
}
