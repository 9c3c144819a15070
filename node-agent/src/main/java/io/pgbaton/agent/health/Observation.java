package io.pgbaton.agent.health;

import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import org.jspecify.annotations.Nullable;

/// The server as last observed.
///
/// @param role the current role, or the last role if the server is down
/// @param status null while the server does not respond
/// @param detachedSince the monotonic time since which the WAL receiver has not been streaming, or null while it
///   streams
public record Observation(
        ServerState state,
        @Nullable Role role,
        @Nullable SystemId systemId,
        @Nullable ServerStatus status,
        @Nullable Long detachedSince) {

    /// The observation of a witness, which has no server.
    public static final Observation WITNESS = new Observation(ServerState.RUNNING, Role.WITNESS, null, null, null);

    static final Observation NOTHING = new Observation(ServerState.NO_DATA, null, null, null, null);

    public boolean runsAs(Role expected) {
        return state == ServerState.RUNNING && role == expected;
    }

    public boolean isDown() {
        return state == ServerState.STOPPED || state == ServerState.CRASHED;
    }

    public boolean streams() {
        return state == ServerState.RUNNING
                && status != null
                && status.receiver().streams();
    }

    /// Whether replay is waiting for `recovery_min_apply_delay`.
    public boolean isDelayed() {
        return status != null && status.receiver().delayed();
    }

    /// Returns a value that changes with each restart and reload, or null while the server does not respond.
    public @Nullable String generation() {
        return status == null ? null : status.generation();
    }

    public boolean differsFrom(Observation other) {
        return state != other.state || role != other.role || streams() != other.streams();
    }
}
