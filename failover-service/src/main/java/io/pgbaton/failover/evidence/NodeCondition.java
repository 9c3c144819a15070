package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;

/// A node's condition, as derived from its heartbeat.
public enum NodeCondition {
    /// Running and out of recovery: a primary.
    WRITABLE,
    /// A standby whose WAL receiver is streaming.
    STREAMING,
    /// A running standby that is not streaming.
    DETACHED,
    /// Starting, stopping or being rebuilt. The service does not interfere with the agent.
    BUSY,
    /// The server is not running or does not respond.
    DOWN,
    /// An empty data directory.
    EMPTY,
    /// A witness, which has no server.
    WITNESS;

    public static NodeCondition of(Heartbeat heartbeat) {
        if (heartbeat.server().role() == Role.WITNESS) {
            return WITNESS;
        }
        return switch (heartbeat.server().state()) {
            case NO_DATA -> EMPTY;
            case STOPPED, CRASHED, HUNG -> DOWN;
            case STARTING, STOPPING, REBUILDING -> BUSY;
            case RUNNING -> ofRunning(heartbeat);
        };
    }

    private static NodeCondition ofRunning(Heartbeat heartbeat) {
        if (heartbeat.server().role() == Role.PRIMARY) {
            return WRITABLE;
        }
        if (heartbeat.server().role() == null) {
            return BUSY;
        }
        Heartbeat.Replication replication = heartbeat.server().replication();
        boolean streams = replication != null && "streaming".equals(replication.receiver());
        return streams ? STREAMING : DETACHED;
    }
}
