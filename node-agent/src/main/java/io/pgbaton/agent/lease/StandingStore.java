package io.pgbaton.agent.lease;

/// Durable storage for a [Standing]. [#write] returns only when the state would survive a power failure.
public interface NodeStateStore {

    /// Returns the last state written, or [Standing#NEW] if there is none.
    NodeState read();

    void write(NodeState state);
}
