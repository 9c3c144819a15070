package io.pgbaton.agent.move;

/// The result of a move.
public sealed interface MoveResult {

    /// The move completed.
    record Done() implements MoveResult {}

    /// The move is incomplete and is due again after this delay. This is not a failure.
    record Retry(long afterMillis) implements MoveResult {}

    /// A more urgent decision interrupted the move.
    record Preempted() implements MoveResult {}

    /// The move failed. `reason` is a one-line clause for operators.
    record Failed(String reason) implements MoveResult {}

    MoveResult DONE = new Done();
    MoveResult PREEMPTED = new Preempted();

    /// The server does not accept connections yet. The control loop watches its recovery without a time limit.
    MoveResult RECOVERING = new Retry(250);

    static MoveResult failed(String reason) {
        return new Failed(reason);
    }
}
