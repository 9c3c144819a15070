package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.Condition;
import io.pgbaton.failover.evidence.LastHeartbeat;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps every standby streaming from its upstream (rule F8). The command is resent at intervals to a standby that
/// is not.
public final class FollowCommands {

    /// Gives an agent time to follow the view on its own first.
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration FOLLOW_AGAIN = Duration.ofSeconds(5);
    private static final Duration REJOIN_AGAIN = Duration.ofSeconds(10);

    private FollowCommands() {}

    public enum Way {
        /// The server is running as a standby and only needs to connect to its upstream.
        FOLLOW,
        /// The server is down or was the primary, and may need a rewind (rule R2).
        REJOIN
    }

    /// Does nothing for a node that an operator has stopped.
    public static void direct(Situation situation, DecisionBuilder draft, NodeId node, Way way) {
        direct(situation, draft, node, way, null);
    }

    /// Sends the rejoin command for an operator's `request`.
    public static void rejoin(Situation situation, DecisionBuilder draft, NodeId node, RequestId request) {
        direct(situation, draft, node, Way.REJOIN, request);
    }

    private static void direct(
            Situation situation, DecisionBuilder draft, NodeId node, Way way, @Nullable RequestId request) {
        if (situation.orders().resting().contains(node)) {
            return;
        }
        var cluster = situation.view().cluster();
        var term = situation.view().term();
        NodeId upstream = situation.upstreamOf(node);
        switch (way) {
            case FOLLOW -> {
                draft.mark(Milestone.of(Milestone.Kind.FOLLOW_SENT, node));
                draft.command(version -> new Decision.Follow(cluster, version, term, node, upstream));
            }
            case REJOIN -> {
                draft.mark(Milestone.of(Milestone.Kind.REJOIN_SENT, node));
                draft.command(version -> new Decision.Rejoin(
                        cluster, version, term, node, new Decision.Returning(upstream, true, request)));
            }
        }
    }

    public static boolean needsRejoin(Condition condition) {
        return switch (condition) {
            case WRITABLE, DOWN -> true;
            case STREAMING, DETACHED, BUSY, EMPTY, WITNESS -> false;
        };
    }

    static void correct(Situation situation, DecisionBuilder draft, NodeId node) {
        if (!situation.isHeard(node)) {
            return;
        }
        LastHeartbeat heard = situation.of(node).heard().orElseThrow();
        if (heard.lasted(situation.moment()).compareTo(PATIENCE) < 0 || !situation.phaseLasted(PATIENCE)) {
            return;
        }
        wayBack(situation, heard)
                .filter(way -> situation.isDue(lastSent(way, node), again(way)))
                .ifPresent(way -> direct(situation, draft, node, way));
    }

    private static Optional<Way> wayBack(Situation situation, LastHeartbeat heard) {
        return switch (heard.condition()) {
            case WRITABLE, DOWN -> Optional.of(Way.REJOIN);
            case DETACHED -> Optional.of(Way.FOLLOW);
            case STREAMING ->
                streamsElsewhere(situation, heard) || isUnderOlderTerm(situation, heard)
                        ? Optional.of(Way.FOLLOW)
                        : Optional.empty();
            case BUSY, EMPTY, WITNESS -> Optional.empty();
        };
    }

    private static boolean streamsElsewhere(Situation situation, LastHeartbeat heard) {
        return heard.upstream()
                .filter(upstream ->
                        !upstream.equals(situation.upstreamOf(heard.heartbeat().node())))
                .isPresent();
    }

    private static boolean isUnderOlderTerm(Situation situation, LastHeartbeat heard) {
        return situation.view().term().isAbove(heard.heartbeat().standing().term());
    }

    private static Milestone lastSent(Way way, NodeId node) {
        return switch (way) {
            case FOLLOW -> Milestone.of(Milestone.Kind.FOLLOW_SENT, node);
            case REJOIN -> Milestone.of(Milestone.Kind.REJOIN_SENT, node);
        };
    }

    private static Duration again(Way way) {
        return switch (way) {
            case FOLLOW -> FOLLOW_AGAIN;
            case REJOIN -> REJOIN_AGAIN;
        };
    }
}
