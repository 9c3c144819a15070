package io.pgbaton.agent.remedy;

import io.pgbaton.contracts.id.NodeId;

/// The action to take for a [StandbyDiagnosis]. Each `reason` is a clause for a message to operators.
public sealed interface Remedy {

    /// Stream from the upstream.
    record Follow() implements Remedy {}

    /// Stream from the primary until the upstream has the WAL that is needed.
    record FollowFirst(NodeId primary, String why) implements Remedy {}

    record Rewind() implements Remedy {}

    record CloneAnew(String why) implements Remedy {}

    /// Wait, because the next repair has just failed or may turn out to be unnecessary.
    record Wait(long millis, String why) implements Remedy {}

    /// No permitted repair can help.
    record AskPerson(String why) implements Remedy {}
}
