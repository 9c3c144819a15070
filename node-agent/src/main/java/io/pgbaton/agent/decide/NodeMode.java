package io.pgbaton.agent.decide;

/// Who decides what a node's server does (rule N1). [Assignment#of] chooses the first mode that applies.
public enum NodeMode {
    /// Patroni still manages the server, which the agent is about to take over.
    WAITING_FOR_PATRONI,
    /// The administrator manages the server (rule C3).
    DETACHED,
    /// The node belongs to a standby cluster, which follows a source outside it.
    EXTERNAL,
    /// The agent has not read the decision log since its start (rule R1).
    WITHOUT_KAFKA,
    /// The node acts on a view that the servers have agreed on without the failover service (rule T1).
    PROVISIONAL,
    MANAGED;

    /// Whether the agent may change the server.
    public boolean controlsServer() {
        return this != WAITING_FOR_PATRONI && this != DETACHED;
    }

    /// Whether the node's view is the latest one, and the node acts on it.
    public boolean followsCurrentView() {
        return this == MANAGED || this == PROVISIONAL;
    }
}
