package io.pgbaton.failover.decide;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.election.PromotionEvents;
import io.pgbaton.failover.decide.membership.FollowCommands;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides while a candidate is being promoted. Either it becomes primary (rule F8), or a new election opens (rule
/// F9).
public final class WhilePromoting {

    private static final Duration PROMOTE_RESEND_INTERVAL = Duration.ofSeconds(5);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);
    /// An agent that is too old to report progress gets more time while its server has WAL to replay.
    private static final int REPLAY_TIMEOUT_FACTOR = 10;

    private final Situation situation;
    private final Phase.Promoting promoting;
    private final DecisionBuilder draft;

    public WhilePromoting(Situation situation, Phase.Promoting promoting, DecisionBuilder draft) {
        this.situation = situation;
        this.promoting = promoting;
        this.draft = draft;
    }

    public void decide() {
        LeaseStatus lease = situation.lease();
        Optional<Heartbeat> promoted = promoted();
        if (promoted.isPresent()) {
            becomeSteady(promoted.get());
            return;
        }
        switch (lease) {
            case LeaseStatus.Released _ -> reopenElection(Reason.PRIMARY_RELEASED);
            case LeaseStatus.Lapsed _, LeaseStatus.NeverBegan _ -> reopenElection(Reason.PRIMARY_SILENT);
            case LeaseStatus.Unproven _ -> draft.proveSilence(lease);
            case LeaseStatus.Running _ -> waitForPromotion();
        }
    }

    private Optional<Heartbeat> promoted() {
        return situation
                .of(situation.primary())
                .heartbeat()
                .filter(_ -> !situation.of(situation.primary()).isDuplicate(situation.moment()))
                .filter(heartbeat -> heartbeat.servesAs(Role.PRIMARY))
                .filter(heartbeat ->
                        heartbeat.standing().term().isAtLeast(situation.view().term()))
                .filter(heartbeat -> !heartbeat.releases(situation.view().term()));
    }

    private void waitForPromotion() {
        if (isStalled()) {
            reopenElection(Reason.PROMOTION_TIMED_OUT);
        } else if (situation.isDue(Milestone.of(Milestone.Kind.PROMOTE_SENT), PROMOTE_RESEND_INTERVAL)) {
            ElectionCommands.sendPromote(
                    situation,
                    draft,
                    situation.view().term(),
                    new ElectionCommands.Target(
                            situation.primary(), situation.view().reign().tail()));
        } else {
            Membership.updateDuringPromotion(situation, draft);
        }
    }

    /// The timeout counts from the last progress of the tail copy or of replay (rule F9). The milestone covers the
    /// time between two activities.
    private boolean isStalled() {
        Milestone advanced = Milestone.of(Milestone.Kind.WORK_ADVANCED);
        Duration base = situation.rules().timeouts().promotion();
        boolean advancing = situation
                .of(situation.primary())
                .heartbeat()
                .map(heartbeat -> heartbeat.server().progress())
                .filter(progress -> progress.advancedWithin(base))
                .isPresent();
        if (advancing && situation.isDue(advanced, PROGRESS_INTERVAL)) {
            draft.mark(advanced);
        }
        return !advancing && situation.phaseLasted(timeout()) && situation.isDue(advanced, base);
    }

    private Duration timeout() {
        Duration base = situation.rules().timeouts().promotion();
        return isReplaying() ? base.multipliedBy(REPLAY_TIMEOUT_FACTOR) : base;
    }

    private boolean isReplaying() {
        return situation
                .of(situation.primary())
                .heartbeat()
                .map(Heartbeat::server)
                .filter(server -> server.state() == ServerState.RUNNING)
                .map(Heartbeat.Server::wal)
                .filter(WhilePromoting::hasUnreplayedWal)
                .isPresent();
    }

    private static boolean hasUnreplayedWal(Heartbeat.Wal wal) {
        Lsn received = wal.received();
        Lsn replayed = wal.replayed();
        return received != null && replayed != null && received.bytesAheadOf(replayed) > 0;
    }

    /// The failed candidate is treated as the primary. It may have become writable unnoticed, so its lease must end
    /// too.
    private void reopenElection(Reason cause) {
        boolean released = cause == Reason.PRIMARY_RELEASED;
        Reason recordedCause = switch (promoting.cause()) {
            case PRIMARY_CAME_BACK -> cause;
            // a primary that fails to resume during a pause is not replaced
            case PAUSED -> Reason.PAUSED;
            default -> Reason.PROMOTION_TIMED_OUT;
        };
        // The candidates take turns, so all of them have failed when one fails again (rule E3).
        boolean again = situation.isMarked(Milestone.of(Milestone.Kind.PROMOTION_FAILED, situation.primary()));
        if (recordedCause == Reason.PROMOTION_TIMED_OUT) {
            draft.mark(Milestone.of(Milestone.Kind.PROMOTION_FAILED, situation.primary()));
        }
        if (again) {
            draft.mark(Milestone.of(Milestone.Kind.CANDIDATES_EXHAUSTED));
        }
        String failure = situation.primaryName() + " did not become primary under term "
                + situation.view().term() + ": " + cause.meaning();
        ElectionCommands.open(
                situation,
                draft,
                new Phase.Freezing(situation.nextTerm(), recordedCause, released, promoting.switchover()),
                failure);
        draft.emit(EventDraft.of(EventKind.PROMOTE_ERROR, failure)
                .failed()
                .about(situation.primary())
                .because(cause)
                .with(
                        again
                                ? new Remedies(situation)
                                        .of(Reason.PROMOTION_TIMED_OUT, "every candidate has failed; " + failure)
                                        .facts()
                                : Map.of()));
    }

    private void becomeSteady(Heartbeat heartbeat) {
        ClusterView.Reign reign = situation.view().reign().confirmedBy(heartbeat);
        String explanation = situation.primaryName() + " is primary under term " + reign.term();
        PromotionEvents events = new PromotionEvents(situation, promoting, draft);
        events.recordGap();
        draft.change(
                reign,
                new Phase.Steady(),
                following(reign),
                new DecisionBuilder.Justification(Reason.PROMOTED, explanation));
        events.emit(reign.timeline());
        draft.clear(Milestone.of(Milestone.Kind.CANDIDATES_EXHAUSTED));
        situation
                .view()
                .servers()
                .forEach(member -> draft.clear(Milestone.of(Milestone.Kind.PROMOTION_FAILED, member.node())));
        situation.view().members().stream()
                .filter(member -> !situation.view().isPrimary(member.node()))
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .forEach(member -> FollowCommands.send(situation, draft, member.node(), followMethodOf(member.node())));
    }

    private List<ClusterView.Member> following(ClusterView.Reign reign) {
        NodeId primary = situation.primary();
        return situation.view().members().stream()
                .map(member -> new ClusterView.Member(
                        member.node(),
                        member.profile(),
                        member.node().equals(primary)
                                || (member.electable() && !mayHaveOwnTimeline(member.node(), reign)),
                        upstreamOf(member)))
                .toList();
    }

    /// A failed candidate may still have opened a timeline that diverges from this primary's. Until it streams, it
    /// must not be chosen for being on the newest timeline (rules F5, R4).
    private boolean mayHaveOwnTimeline(NodeId node, ClusterView.Reign reign) {
        Timeline opened = reign.timeline();
        return opened != null
                && !opened.equals(situation.view().reign().timeline())
                && situation
                        .of(node)
                        .lastHeartbeat()
                        .map(LastHeartbeat::wal)
                        .map(Heartbeat.Wal::timeline)
                        .filter(timeline -> timeline.compareTo(opened) >= 0)
                        .isPresent();
    }

    private @Nullable NodeId upstreamOf(ClusterView.Member member) {
        boolean streams = member.profile().kind() == NodeProfile.Kind.SERVER
                && !situation.view().isPrimary(member.node());
        // a failover clears every upstream; reaffirming the primary keeps them (rule F10)
        return streams ? situation.upstreamOf(member.node()) : null;
    }

    private FollowCommands.Method followMethodOf(NodeId node) {
        boolean wasPrimary = node.equals(promoting.former())
                || situation
                        .of(node)
                        .lastHeartbeat()
                        .map(LastHeartbeat::condition)
                        .filter(FollowCommands::needsRejoin)
                        .isPresent();
        return wasPrimary ? FollowCommands.Method.REJOIN : FollowCommands.Method.FOLLOW;
    }
}
