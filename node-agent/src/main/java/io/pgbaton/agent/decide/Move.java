package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.CloneOptions;
import org.jspecify.annotations.Nullable;

/// An action that the agent takes on its server. Each command of the failover service has a move with the same
/// name; a test checks this.
public sealed interface Move {

    /// Whether the move can record a view version in the node's state. The node stores a view first, so that a
    /// node that reports a version always has a view to offer (rule O6).
    default boolean adoptsView() {
        return this instanceof Adopt
                || this instanceof Promote
                || this instanceof Follow
                || this instanceof Rejoin
                || this instanceof Clone;
    }

    /// No action is needed.
    record Stay(String why) implements Move {}

    /// Takes no action, because the data directory belongs to another database system or the node to another agent.
    /// `shouldReport` is true if no other component reports the problem.
    record Refuse(String why, boolean shouldReport) implements Move {
        Refuse(String reason) {
            this(reason, true);
        }
    }

    /// Fences every term up to `term`: stops the server, records the fence on disk, and then reports it (rules L3,
    /// L4).
    record Fence(Term term, ShutdownMode how, String why) implements Move {

        /// Returns the fence for an expiring lease (rule L3), with a fast shutdown if there is time for one.
        public static Fence leaseExpired(LeaseClock lease, long now) {
            ShutdownMode mode = lease.fastShutdownMillis(now) > 0 ? ShutdownMode.FAST : ShutdownMode.AT_ONCE;
            return new Fence(lease.term(), mode, "the lease of term " + lease.term() + " expired");
        }
    }

    /// How the server is stopped for a fence.
    enum ShutdownMode {
        /// A shutdown whose checkpoint reaches the standbys, as a switchover requires.
        CLEAN,
        /// A fast shutdown for at most a tenth of the lease, then an immediate stop (rule L3).
        FAST,
        /// An immediate stop, so that nothing more is written.
        AT_ONCE
    }

    /// Starts the server, always as a standby (rule L5).
    record Start(Source source) implements Move {}

    /// The upstream of a server that is started.
    sealed interface Source {}

    record AsConfigured() implements Source {}

    record NoUpstream() implements Source {}

    record From(NodeId upstream) implements Source {}

    /// Stops the server and keeps it stopped.
    record Stop() implements Move {}

    /// Allows a stopped server to run again. The start follows automatically.
    record Resume() implements Move {}

    /// Stops managing the server, and ends the lease without a fence (rule C3).
    record Detach() implements Move {}

    /// Manages the server again.
    record Attach() implements Move {}

    /// Runs a one-time service action requested by an operator on the running server.
    record Serve(Decision.Serve order) implements Move {}

    /// Promises the election's term, stops the WAL receiver and responds (rule F4). `asked` distinguishes
    /// repeated freezes.
    record Freeze(Decision.Freeze election, long asked) implements Move {}

    record Promote(Decision.Promote command) implements Move {}

    /// Adopts the view's term.
    record Adopt(Term term, long view) implements Move {}

    record Follow(NodeId upstream) implements Move {}

    record Rejoin(NodeId upstream, boolean cloneAllowed) implements Move {}

    /// Clones from `upstream`. `request` is the ID of the originating request, if the command has one.
    record Clone(
            NodeId upstream, CloneOptions options, @Nullable RequestId request) implements Move {}
}
