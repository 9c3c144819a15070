package io.pgbaton.monitor.web;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.service.access.Caller;
import java.time.Instant;
import java.util.Optional;

/// The actions that the user may perform on the cluster page, and the state that they depend on.
///
/// @param operates whether the user has the operator role, which allows reversible actions
/// @param administers whether the user has the admin role
/// @param failedOver the time of an unacknowledged failover; empty if there is none
public record ClusterActions(boolean operates, boolean administers, Pause pause, String failedOver) {

    /// A pause of automatic failover. `by` is empty if failover is not paused, and `until` is empty for an
    /// indefinite pause.
    public record Pause(String by, String reason, String until) {

        private static final Pause NONE = new Pause("", "", "");

        private static Pause of(ClusterPolicy.Pause pause) {
            return new Pause(
                    pause.by(),
                    pause.reason(),
                    Optional.ofNullable(pause.until()).map(Instant::toString).orElse(""));
        }
    }

    public static ClusterActions of(ClusterSnapshot now, Caller caller) {
        ClusterId cluster = now.state().cluster();
        ClusterPolicy policy = now.view().policy();
        return new ClusterActions(
                caller.may(AccessRole.OPERATOR, cluster),
                caller.may(AccessRole.ADMIN, cluster),
                policy.paused().map(Pause::of).orElse(Pause.NONE),
                policy.failedOver()
                        .filter(last -> !last.acknowledged())
                        .map(last -> last.at().toString())
                        .orElse(""));
    }
}
