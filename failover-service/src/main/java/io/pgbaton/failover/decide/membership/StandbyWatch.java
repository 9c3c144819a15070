package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.result.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.Condition;
import io.pgbaton.failover.evidence.LastHeartbeat;
import java.time.Duration;

/// Emits one event when a standby goes down and one when it recovers.
public final class StandbyWatch {

    private static final Duration DOWN_FOR = Duration.ofSeconds(3);
    private static final Duration UP_FOR = Duration.ofSeconds(1);

    private final Situation situation;
    private final DecisionBuilder draft;

    public StandbyWatch(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
    }

    public void look() {
        situation.view().members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> !situation.view().isPrimary(member.node()))
                .map(ClusterView.Member::node)
                .forEach(this::look);
    }

    private void look(NodeId node) {
        Milestone down = Milestone.of(Milestone.Kind.DOWN, node);
        boolean rests = situation.orders().resting().contains(node);
        if (!situation.isMarked(down) && isDown(node) && (!rests || isSilent(node))) {
            draft.mark(down);
            draft.tell(EventDraft.of(EventKind.STANDBY_FAILURE, situation.name(node) + " is down: " + whatIsWrong(node))
                    .failed()
                    .about(node)
                    .occurring(occurrence(node)));
        } else if (situation.isMarked(down) && isUp(node)) {
            draft.clear(down);
            draft.tell(EventDraft.of(EventKind.STANDBY_RECOVERY, situation.name(node) + " is running as a standby again")
                    .about(node)
                    .occurring(occurrence(node)));
        }
        FollowCommands.correct(situation, draft, node);
    }

    private boolean isDown(NodeId node) {
        return isSilent(node) || lastsAs(node, Condition.DOWN, DOWN_FOR);
    }

    private boolean isUp(NodeId node) {
        boolean runs = lastsAs(node, Condition.STREAMING, UP_FOR) || lastsAs(node, Condition.DETACHED, UP_FOR);
        return runs && situation.isHeard(node);
    }

    private boolean isSilent(NodeId node) {
        return situation
                        .evidence()
                        .silence(node, situation.moment())
                        .compareTo(situation.rules().standbySilence())
                >= 0;
    }

    private boolean lastsAs(NodeId node, Condition condition, Duration atLeast) {
        return situation
                .of(node)
                .heard()
                .filter(heard -> heard.condition() == condition)
                .filter(heard -> heard.lasted(situation.moment()).compareTo(atLeast) >= 0)
                .isPresent();
    }

    private String whatIsWrong(NodeId node) {
        if (isSilent(node)) {
            return "no heartbeat from its agent for more than "
                    + situation.rules().standbySilence().toMillis() + " ms";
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
                .heard()
                .map(LastHeartbeat::heartbeat)
                .map(heartbeat ->
                        heartbeat.beat().boot() + "/" + heartbeat.beat().sequence())
                .orElse("never heard");
    }
}
