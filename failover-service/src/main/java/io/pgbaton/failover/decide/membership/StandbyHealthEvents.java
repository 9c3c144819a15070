package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/// Emits one event when a standby goes down and one when it recovers.
public final class StandbyHealthEvents {

    private static final Duration MIN_DOWN_TIME = Duration.ofSeconds(3);
    private static final Duration MIN_UP_TIME = Duration.ofSeconds(1);
    private static final Duration REJOIN_TIME = Duration.ofSeconds(30);

    private final Situation situation;
    private final DecisionBuilder draft;

    public StandbyHealthEvents(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
    }

    public void check() {
        situation.view().members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> !situation.view().isPrimary(member.node()))
                .map(ClusterView.Member::node)
                .forEach(this::check);
    }

    private void check(NodeId node) {
        Milestone down = Milestone.of(Milestone.Kind.DOWN, node);
        boolean stoppedByOperator = situation.orders().resting().contains(node);
        if (!situation.isMarked(down) && isDown(node) && (!stoppedByOperator || isSilent(node))) {
            draft.mark(down);
            draft.emit(EventDraft.of(
                            EventKind.STANDBY_FAILURE, situation.name(node) + " is down: " + describeFailure(node))
                    .with(situation.of(node).isStopping() ? Map.of("reason", Reason.NODE_STOPPING.name()) : Map.of())
                    .failed()
                    .about(node)
                    .withOccurrence(occurrence(node)));
        } else if (situation.isMarked(down) && isUp(node)) {
            draft.clear(down);
            draft.emit(
                    EventDraft.of(EventKind.STANDBY_RECOVERY, situation.name(node) + " is running as a standby again")
                            .about(node)
                            .withOccurrence(occurrence(node)));
        }
        FollowCommands.correct(situation, draft, node);
    }

    private boolean isDown(NodeId node) {
        return isSilent(node)
                || (hasBeenIn(node, NodeCondition.DOWN, MIN_DOWN_TIME) && !isRejoiningAfterShutdown(node));
    }

    /// A switchover stops the old primary cleanly, and its agent prepares the rejoin before it starts the server.
    private boolean isRejoiningAfterShutdown(NodeId node) {
        return situation.isMarked(Milestone.of(Milestone.Kind.REJOIN_SENT, node))
                && !situation.phaseLasted(REJOIN_TIME)
                && !situation.of(node).isStopping()
                && situation
                        .of(node)
                        .heartbeat()
                        .filter(last -> last.server().state() == ServerState.STOPPED)
                        .isPresent();
    }

    private boolean isUp(NodeId node) {
        boolean runs = hasBeenIn(node, NodeCondition.STREAMING, MIN_UP_TIME)
                || hasBeenIn(node, NodeCondition.DETACHED, MIN_UP_TIME);
        return runs && situation.isReporting(node);
    }

    /// Only the time in which other heartbeats arrived is counted. After a Kafka stall, the primary's claim can
    /// arrive before any of them.
    private boolean isSilent(NodeId node) {
        return Stream.of(situation.now().readUntil(), situation.evidence().trafficUntil())
                .allMatch(until -> situation
                                .evidence()
                                .silence(node, until)
                                .compareTo(situation.rules().standbySilenceTimeout())
                        >= 0);
    }

    private boolean hasBeenIn(NodeId node, NodeCondition condition, Duration atLeast) {
        return situation
                .of(node)
                .lastHeartbeat()
                .filter(last -> last.condition() == condition)
                .filter(last -> last.lasted(situation.moment()).compareTo(atLeast) >= 0)
                .isPresent();
    }

    private String describeFailure(NodeId node) {
        if (isSilent(node)) {
            return "no heartbeat from its agent for more than "
                    + situation.rules().standbySilenceTimeout().toMillis() + " ms";
        }
        return situation
                .of(node)
                .heartbeat()
                .map(heartbeat -> "its server is " + heartbeat.server().state())
                .orElse("its server state is unknown");
    }

    /// Gives two outages of a node under the same view version different event IDs.
    private String occurrence(NodeId node) {
        return situation
                .of(node)
                .lastHeartbeat()
                .map(LastHeartbeat::heartbeat)
                .map(heartbeat ->
                        heartbeat.beat().boot() + "/" + heartbeat.beat().sequence())
                .orElse("never heard");
    }
}
