package io.pgbaton.agent.http;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The primary's WAL position, against which a standby's lag is measured. The standby's WAL receiver is sufficient
/// only while it streams from the primary. Otherwise it has no position, or that of an upstream that may be behind
/// too.
///
/// @param validUntil the monotonic time, in milliseconds, after which the primary may have written much more
record LagReference(@Nullable PrimaryPosition position, long validUntil) {

    static final LagReference NONE = new LagReference(null, Long.MIN_VALUE);

    /// With the lease, this covers the time from the loss of the primary's host to the start of the election.
    private static final long GRACE_MILLIS = 10_000;

    /// Whether the node streams from the primary, or is in a cluster whose source is an external server.
    static boolean streamsFromSource(AgentNodeStatus status) {
        Heartbeat.Replication replication = status.heartbeat().server().replication();
        ClusterView view = status.view();
        return replication != null
                && replication.lagBytes() != null
                && (view == null
                        || view.primary().isEmpty()
                        || replication.upstream() == null
                        || view.isPrimary(replication.upstream()));
    }

    /// Returns the reference after a survey. `members` are the heartbeats of the agents that responded.
    LagReference next(AgentNodeStatus status, List<Heartbeat> members, long now, long leaseMillis) {
        long renewed = now + leaseMillis + GRACE_MILLIS;
        if (streamsFromSource(status)) {
            return new LagReference(
                    PrimaryPosition.replayedIn(status.heartbeat()).orElse(position), renewed);
        }
        Optional<PrimaryPosition> written = members.stream()
                .flatMap(member -> PrimaryPosition.of(member).stream())
                .reduce(PrimaryPosition::orLater);
        if (written.isPresent()) {
            return new LagReference(written.get(), renewed);
        }
        PrimaryPosition lastKnown = members.stream()
                .flatMap(member -> PrimaryPosition.replayedIn(member).stream())
                .reduce(PrimaryPosition::orLater)
                .map(replayed -> replayed.orLater(position))
                .orElse(position);
        return new LagReference(lastKnown, hasNoWriter(status, members) ? renewed : validUntil);
    }

    /// The last known position stays correct while no server accepts writes. Only a current view can show that.
    private static boolean hasNoWriter(AgentNodeStatus status, List<Heartbeat> members) {
        ClusterView view = status.view();
        return view != null
                && status.busAckAgeMillis() < GRACE_MILLIS
                && switch (view.phase()) {
                    case Phase.Unregistered _ -> false;
                    case Phase.Stopping _, Phase.Freezing _, Phase.Promoting _, Phase.Halted _ -> true;
                    case Phase.Steady _ ->
                        members.stream()
                                .anyMatch(member -> view.isPrimary(member.node()) && !member.servesAs(Role.PRIMARY));
                };
    }

    /// Returns the standby's lag in bytes, or null if it is unknown. `announced` is the position in the primary's
    /// last grant request, which a standby receives only while it is electable (rule M2).
    @Nullable
    Long lagBytes(AgentNodeStatus status, @Nullable PrimaryPosition announced, long now) {
        Heartbeat.Server server = status.heartbeat().server();
        Long behindUpstream =
                server.replication() == null ? null : server.replication().lagBytes();
        if (streamsFromSource(status)) {
            return behindUpstream;
        }
        Lsn replayed = server.wal() == null ? null : server.wal().replayed();
        if (position == null || replayed == null || now > validUntil) {
            return null;
        }
        // The announced position can be newer than `replayed`, which would overstate the lag of a streaming standby.
        return behindUpstream == null
                ? position.orLater(announced).written().bytesAheadOf(replayed)
                : Math.max(behindUpstream, position.written().bytesAheadOf(replayed));
    }
}
