package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The next step toward a writable server (rules F7, L1c, L5, L6, F9, F10). After each step, the caller takes a new
/// snapshot and requests the next one. The same inputs always yield the same step.
public sealed interface PromotionStep {

    /// Does nothing, because a higher term is promised or this term is fenced (rule S2).
    record Refuse(String reason) implements PromotionStep {}

    /// Stops, because a newer decision arrived before the lease began.
    record Yield() implements PromotionStep {}

    /// Fetches the remaining WAL from another member's disk (rule F5a).
    record FetchTail(Decision.Tail tail) implements PromotionStep {}

    /// Records the promise on disk, then calls [LeaseClock#lead].
    record Accept() implements PromotionStep {}

    /// Sends a claim with a new nonce (rule L1c).
    record Claim() implements PromotionStep {}

    /// Waits for the claim or the consent of rule T1, a newer decision, or a change in the server's state.
    record Await() implements PromotionStep {}

    /// Records the term on disk and *then* writes the lease file that the guard enforces (rule L6).
    record Arm() implements PromotionStep {}

    /// Starts or polls `pre_promote_command`, while this node holds the lease (rule F7a).
    record RunHook() implements PromotionStep {}

    /// Calls `pg_promote` on the connection that was opened before the first step.
    record Call() implements PromotionStep {}

    /// The server is writable and holds a lease.
    record Done() implements PromotionStep {}

    /// Stops the server and fences the term, because the promotion could otherwise still complete (rules F9, L3).
    /// Also used when a required WAL tail could not be fetched (rule F5a).
    record Abandon(String reason) implements PromotionStep {}

    /// The claim was not read back in time. The lease has not begun, and the promotion is retried while the command
    /// is pending.
    record Fail(String reason) implements PromotionStep {}

    /// The state of `pre_promote_command`. It counts as passed on a node that has none.
    enum Hook {
        PENDING,
        PASSED,
        FAILED
    }

    /// The progress of one promote command. `tails` has the outcome of each WAL tail that was fetched. `armed` is the
    /// term in the lease file.
    record Progress(List<Boolean> tails, Term armed, boolean called, boolean writable, boolean timedOut, Hook hook) {
        public static final Progress NONE = new Progress(List.of(), Term.NONE, false, false, false, Hook.PASSED);

        public Progress withHook(Hook state) {
            return new Progress(tails, armed, called, writable, timedOut, state);
        }

        public Progress withTail(boolean complete) {
            return new Progress(
                    Stream.concat(tails.stream(), Stream.of(complete)).toList(),
                    armed,
                    called,
                    writable,
                    timedOut,
                    hook);
        }

        public Progress armedFor(Term term) {
            return new Progress(tails, term, called, writable, timedOut, hook);
        }

        public Progress withCall() {
            return new Progress(tails, armed, true, writable, timedOut, hook);
        }

        /// Records the server's state and whether the current timeout has passed: the claim timeout before
        /// `pg_promote` is called, and `promote_check_timeout` without progress after it.
        public Progress withObservation(boolean nowWritable, boolean deadlinePassed) {
            return new Progress(tails, armed, called, nowWritable, deadlinePassed, hook);
        }
    }

    /// The inputs of one step. `now` is on the lease's clock.
    record Snapshot(DecisionLog log, NodeState state, LeaseClock lease, long now) {}

    static PromotionStep next(Decision.Promote command, Snapshot snapshot, Progress progress) {
        return progress.called() ? afterCall(command, snapshot, progress) : beforeCall(command, snapshot, progress);
    }

    private static PromotionStep beforeCall(Decision.Promote command, Snapshot snapshot, Progress progress) {
        Term term = command.term();
        LeaseClock lease = snapshot.lease();
        boolean leads = lease.term().equals(term);
        if (!leads && !snapshot.state().mayPromote(term)) {
            return new Refuse("this node has promised term " + snapshot.state().promised()
                    + " and is fenced up to term " + snapshot.state().fenced());
        }
        boolean begun = leads && lease.begun();
        if (begun && lease.fenceDue(snapshot.now())) {
            return new Abandon("the lease expired before pg_promote was called");
        }
        if (snapshot.log().supersedes(term)) {
            return begun ? new Abandon("a newer election superseded the promotion") : new Yield();
        }
        List<Decision.Tail> tails = progress.writable() ? List.of() : Decision.Tail.sequence(command.tail());
        for (int index = 0; index < tails.size(); index++) {
            Decision.Tail tail = tails.get(index);
            if (index == progress.tails().size()) {
                return new FetchTail(tail);
            }
            if (tail.required() && !progress.tails().get(index)) {
                return new Abandon("the WAL tail of node " + tail.from() + " is required but could not be fetched");
            }
        }
        if (!leads) {
            return new Accept();
        }

        return begun ? withLease(term, snapshot.log(), progress) : acquireLease(lease, snapshot.now(), progress);
    }

    private static PromotionStep acquireLease(LeaseClock lease, long now, Progress progress) {
        if (progress.timedOut()) {
            return new Fail("the claim was not read back from the decision log in time");
        }
        return lease.claimDue(now) ? new Claim() : new Await();
    }

    private static PromotionStep withLease(Term term, DecisionLog log, Progress progress) {
        if (!progress.armed().equals(term)) {
            return new Arm();
        }
        if (progress.writable()) {
            return new Done();
        }
        // A primary that resumes has no predecessor to fence, and a broken command must not keep it down.
        boolean resumes = Optional.ofNullable(log.view().reign().before())
                .filter(held -> held.node().equals(log.self()))
                .isPresent();
        return switch (resumes ? Hook.PASSED : progress.hook()) {
            case PENDING -> new RunHook();
            case FAILED ->
                new Abandon("pre_promote_command failed or timed out; see pre-promote.log in state_directory");
            case PASSED -> new Call();
        };
    }

    private static PromotionStep afterCall(Decision.Promote command, Snapshot snapshot, Progress progress) {
        LeaseClock lease = snapshot.lease();
        if (!lease.term().equals(command.term()) || !lease.begun() || lease.fenceDue(snapshot.now())) {
            return new Abandon("the lease expired before the promotion completed");
        }
        if (progress.writable()) {
            return new Done();
        }
        if (snapshot.log().supersedes(command.term())) {
            return new Abandon("a newer election superseded the promotion");
        }
        return progress.timedOut()
                ? new Abandon("the promotion made no progress for promote_check_timeout")
                : new Await();
    }
}
