package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps every standby streaming from its upstream (rule F8). The command is resent at intervals to a standby that
/// is not.
public final class FollowCommands {

    /// Gives an agent time to follow the view on its own first.
    private static final Duration CORRECTION_DELAY = Duration.ofSeconds(3);

    private static final Duration FOLLOW_RESEND_INTERVAL = Duration.ofSeconds(5);
    private static final Duration REJOIN_RESEND_INTERVAL = Duration.ofSeconds(10);

    private FollowCommands() {}

    public enum Method {
        /// The server is running as a standby and only needs to connect to its upstream.
        FOLLOW,
        /// The server is down or was the primary, and may need a rewind (rule R2).
        REJOIN
    }

    /// Does nothing for a node that an operator has stopped.
    public static void send(Situation situation, DecisionBuilder draft, NodeId node, Method method) {
        send(situation, draft, node, method, null);
    }

    /// Sends the rejoin command for an operator's `request`.
    public static void rejoin(Situation situation, DecisionBuilder draft, NodeId node, RequestId request) {
        send(situation, draft, node, Method.REJOIN, request);
    }

    private static void send(
            Situation situation, DecisionBuilder draft, NodeId node, Method method, @Nullable RequestId request) {
        if (situation.orders().resting().contains(node)) {
            return;
        }
        var cluster = situation.view().cluster();
        var term = situation.view().term();
        NodeId upstream = situation.upstreamOf(node);
        switch (method) {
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

    public static boolean needsRejoin(NodeCondition condition) {
        return switch (condition) {
            case WRITABLE, DOWN -> true;
            case STREAMING, DETACHED, BUSY, EMPTY, WITNESS -> false;
        };
    }

    static void correct(Situation situation, DecisionBuilder draft, NodeId node) {
        if (!situation.isReporting(node)) {
            return;
        }
        LastHeartbeat last = situation.of(node).lastHeartbeat().orElseThrow();
        if (last.lasted(situation.now().readUntil()).compareTo(CORRECTION_DELAY) < 0
                || !situation.phaseLasted(CORRECTION_DELAY)) {
            return;
        }
        requiredMethod(situation, last)
                .filter(method -> situation.isDue(lastSent(method, node), resendInterval(method)))
                .ifPresent(method -> send(situation, draft, node, method));
    }

    private static Optional<Method> requiredMethod(Situation situation, LastHeartbeat last) {
        return switch (last.condition()) {
            case WRITABLE, DOWN -> Optional.of(Method.REJOIN);
            case DETACHED -> Optional.of(Method.FOLLOW);
            case STREAMING ->
                streamsElsewhere(situation, last) || isUnderOlderTerm(situation, last)
                        ? Optional.of(Method.FOLLOW)
                        : Optional.empty();
            case BUSY, EMPTY, WITNESS -> Optional.empty();
        };
    }

    private static boolean streamsElsewhere(Situation situation, LastHeartbeat last) {
        return last.upstream()
                .filter(upstream ->
                        !upstream.equals(situation.upstreamOf(last.heartbeat().node())))
                .isPresent();
    }

    private static boolean isUnderOlderTerm(Situation situation, LastHeartbeat last) {
        return situation.view().term().isAbove(last.heartbeat().standing().term());
    }

    private static Milestone lastSent(Method method, NodeId node) {
        return switch (method) {
            case FOLLOW -> Milestone.of(Milestone.Kind.FOLLOW_SENT, node);
            case REJOIN -> Milestone.of(Milestone.Kind.REJOIN_SENT, node);
        };
    }

    private static Duration resendInterval(Method method) {
        return switch (method) {
            case FOLLOW -> FOLLOW_RESEND_INTERVAL;
            case REJOIN -> REJOIN_RESEND_INTERVAL;
        };
    }
}
