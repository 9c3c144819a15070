package io.pgbaton.agent.lease;

/// Durable storage for a [NodeState]. [#write] returns only when the state would survive a power failure.
public interface NodeStateStore {

    /// Returns the last state written, or [NodeState#NEW] if there is none.
    NodeState read();

    void write(NodeState state);
}
