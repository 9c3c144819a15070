package io.pgbaton.failover.decide;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.membership.Impersonations;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.membership.StandbyHealthEvents;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.operation.TaskPlan;
import io.pgbaton.failover.decide.request.DetachRequests;
import io.pgbaton.failover.decide.request.PlannedSwitchover;
import io.pgbaton.failover.decide.request.RequestDispatcher;
import io.pgbaton.failover.decide.request.SwitchoverStart;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.LeaseTermsUpdate;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.Optional;

/// Decides while the cluster has a primary and no change is in progress. It monitors the lease, maintains the
/// membership and the standbys, and handles requests.
public final class WhileSteady {

    private static final Duration FIRST_REWRITE_DELAY = Duration.ofHours(1);
    private static final Duration REWRITE_INTERVAL = Duration.ofDays(1);

    private final Situation situation;
    private final DecisionBuilder draft;

    public WhileSteady(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
    }

    public void decide() {
        if (situation.view().policy().detached() != null) {
            new DetachRequests(situation).decide(draft);
            return;
        }
        LeaseStatus lease = situation.lease();
        switch (lease) {
            case LeaseStatus.Released _ -> startFailover(Reason.PRIMARY_RELEASED);
            case LeaseStatus.Lapsed _, LeaseStatus.NeverBegan _ -> startFailover(Reason.PRIMARY_SILENT);
            case LeaseStatus.Unproven _ -> draft.proveSilence(lease);
            case LeaseStatus.Running _ ->
                suspected()
                        .filter(_ -> FailoverHold.of(situation).isEmpty())
                        .ifPresentOrElse(this::open, this::maintain);
        }
    }

    /// Starts an automatic failover. If a [FailoverHold] applies, it waits for an operator instead.
    private void startFailover(Reason cause) {
        if (RequestDispatcher.isStopConfirmed(situation)) {
            // the request that restored the view names the candidate
            RequestDispatcher.process(situation, draft);
            return;
        }
        Optional<FailoverHold> hold = FailoverHold.of(situation);
        if (hold.isPresent() && canResume(cause)) {
            ElectionCommands.open(
                    situation,
                    draft,
                    new Phase.Freezing(
                            situation.nextTerm(), hold.get().reason(), cause == Reason.PRIMARY_RELEASED, null),
                    situation.primaryName() + " resumes as the primary");
            return;
        }
        if (hold.isPresent()) {
            draft.block(hold.get().blockage(situation));
            RequestDispatcher.process(situation, draft);
            Membership.replaceAgents(situation, draft);
            return;
        }
        open(cause);
        if (cause == Reason.PRIMARY_RELEASED) {
            ElectionCommands.emitFailoverStarted(situation, draft, cause);
        }
    }

    /// A hold stops the role from moving, never the same node from resuming (rule F11). A new agent on
    /// the primary's host can take over only in an open election (rule D2).
    private boolean canResume(Reason cause) {
        NodeEvidence primary = situation.of(situation.primary());
        boolean restarted = cause == Reason.PRIMARY_RELEASED
                && primary.currentDescription().isPresent()
                && !primary.isRestoring()
                && primary.agent().filter(AgentReport::restoring).isEmpty()
                && FreezeAnswers.isOfThisSystem(situation, situation.primary())
                && situation.isReporting(situation.primary())
                && primary.heartbeat()
                        .filter(heartbeat -> heartbeat.servesAs(Role.STANDBY))
                        .isPresent();
        return restarted || primary.activeSecondAgent(situation.moment()).isPresent();
    }

    /// The reason to open an election while the lease still runs (rule F1): the server has crashed or hangs, or
    /// its agent has been silent for most of a lease. Only a release or a proven silence ends the lease (rule F6).
    private Optional<Reason> suspected() {
        NodeEvidence primary = situation.of(situation.primary());
        boolean hasElectableStandby = situation.view().members().stream()
                .anyMatch(member -> member.electable() && !situation.view().isPrimary(member.node()));
        if (!hasElectableStandby || primary.isDuplicate(situation.moment())) {
            return Optional.empty();
        }
        if (situation
                .evidence()
                .isOnlySilent(
                        situation.primary(),
                        situation
                                .rules()
                                .suspicionTimeout()
                                .plus(situation.now().lag()),
                        situation.moment())) {
            return Optional.of(Reason.PRIMARY_SILENT);
        }
        return primary.heartbeat().map(heartbeat -> heartbeat.server().state()).flatMap(state -> switch (state) {
            case CRASHED -> Optional.of(Reason.SERVER_CRASHED);
            case HUNG -> Optional.of(Reason.SERVER_HUNG);
            case NO_DATA, STOPPED, STARTING, RUNNING, STOPPING, REBUILDING -> Optional.empty();
        });
    }

    private void open(Reason cause) {
        boolean released = cause == Reason.PRIMARY_RELEASED;
        ElectionCommands.open(
                situation,
                draft,
                new Phase.Freezing(situation.nextTerm(), cause, released, null),
                situation.primaryName() + ": " + cause.meaning());
    }

    /// Rewrites the current view, because the decision log retains records for only two weeks (rule O5). The timers
    /// start with the service, so the first rewrite comes after one hour instead of one day.
    void rewriteViewPeriodically() {
        if (situation.phaseLasted(FIRST_REWRITE_DELAY)
                && situation.isDue(Milestone.of(Milestone.Kind.VIEW_REWRITTEN), REWRITE_INTERVAL)) {
            draft.mark(Milestone.of(Milestone.Kind.VIEW_REWRITTEN));
            draft.rewriteView(
                    new DecisionBuilder.Justification(Reason.VIEW_REPEATED, "Periodic rewrite of the current view"));
        }
    }

    /// Whether another server has reached the timeline that the primary opened.
    private boolean isFollowed() {
        Timeline timeline = situation.view().reign().timeline();
        return timeline != null
                && situation.view().members().stream()
                        .map(ClusterView.Member::node)
                        .filter(node -> !situation.view().isPrimary(node) && situation.isReporting(node))
                        .flatMap(node -> situation.of(node).lastHeartbeat().map(LastHeartbeat::wal).stream())
                        .anyMatch(wal -> timeline.equals(wal.timeline()));
    }

    /// Records the timeline of a primary that did not report it at promotion. Until then the previous primary is
    /// treated as the last one (rule F5), although it lacks the new primary's writes.
    private void recordTimeline() {
        if (situation.view().reign().timeline() != null) {
            return;
        }
        situation
                .of(situation.primary())
                .heartbeat()
                .filter(heartbeat -> heartbeat.servesAs(Role.PRIMARY)
                        && heartbeat.server().wal() != null
                        && heartbeat
                                .standing()
                                .term()
                                .isAtLeast(situation.view().term()))
                .map(heartbeat -> situation.view().reign().confirmedBy(heartbeat))
                .ifPresent(reign -> draft.change(
                        reign,
                        situation.view().phase(),
                        situation.view().members(),
                        new DecisionBuilder.Justification(
                                Reason.PROMOTED, situation.primaryName() + " is on timeline " + reign.timeline())));
    }

    /// A member that promised a term in an election that was lost with the decision log grants nothing under the
    /// restored term. The primary moves to a term above that promise (rules F10, O6).
    private void overtakePromises() {
        Term next = situation.nextTerm();
        boolean promised = situation.view().members().stream()
                .map(ClusterView.Member::node)
                .filter(situation::isReporting)
                .anyMatch(node ->
                        situation.of(node).hasPromisedAbove(situation.view().term()));
        if (promised
                && next.isAbove(situation.view().term().next())
                && situation.of(situation.primary()).is(NodeCondition.WRITABLE)) {
            ElectionCommands.reaffirm(
                    situation, draft, new Phase.Freezing(next, Reason.PRIMARY_CAME_BACK, false, null));
        }
    }

    private void maintain() {
        FailoverHold.emitPrimaryReturned(situation, draft);
        if (situation.isMarked(Milestone.of(Milestone.Kind.ALONE_CHOSEN)) && isFollowed()) {
            draft.clear(Milestone.of(Milestone.Kind.ALONE_CHOSEN));
        }
        RequestDispatcher.process(situation, draft);
        if (!draft.hasChange()) {
            SwitchoverStart.beginIfPrimaryStops(situation, draft);
        }
        if (!draft.hasChange()) {
            PlannedSwitchover.startIfDue(situation, draft);
        }
        if (!draft.hasChange()) {
            recordTimeline();
        }
        if (!draft.hasChange()) {
            Membership.update(situation, draft);
        }
        if (!draft.hasChange()) {
            new Impersonations(situation).update(draft);
        }
        if (!draft.hasChange()) {
            new SynchronousSet(situation, draft).update(TaskPlan.nextPrimary(situation));
        }
        if (!draft.hasChange()) {
            new LeaseTermsUpdate(situation).apply(draft);
        }
        if (!draft.hasChange()) {
            overtakePromises();
        }
        if (!draft.hasChange()) {
            new StandbyHealthEvents(situation, draft).check();
            rewriteViewPeriodically();
        }
    }
}
