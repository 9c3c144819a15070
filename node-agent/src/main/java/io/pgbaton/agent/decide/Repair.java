package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.NodeId;

/// The action to take for a [StandbyDiagnosis]. Each `reason` is a clause for a message to operators.
public sealed interface Repair {

    /// Stream from the upstream.
    record Follow() implements Repair {}

    /// Stream from the primary until the upstream has the WAL that is needed.
    record FollowPrimaryFirst(NodeId primary, String reason) implements Repair {}

    record Rewind() implements Repair {}

    record Reclone(String reason) implements Repair {}

    /// Wait, because the next repair has just failed or may turn out to be unnecessary.
    record Wait(long millis, String reason) implements Repair {}

    /// No permitted repair can help.
    record NeedsOperator(String reason) implements Repair {}
}
