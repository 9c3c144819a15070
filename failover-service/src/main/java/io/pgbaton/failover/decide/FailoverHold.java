package io.pgbaton.failover.decide;

import io.pgbaton.assessment.FitnessAssessment;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.failover.decide.election.MemberReports;
import io.pgbaton.failover.decide.state.Blockage;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A condition that prevents an automatic failover from starting. It does not stop a failover in progress, which would
/// leave the cluster worse off, and it does not block operator requests.
public record FailoverHold(Reason reason, String details) {

    /// How long the flapping limit waits for the primary's server to restart before a standby takes over.
    private static final Duration FLAPPING_RESTART_TIMEOUT = Duration.ofSeconds(10);

    public static Optional<FailoverHold> of(Situation situation) {
        return paused(situation).or(() -> restartInPlace(situation)).or(() -> recentFailover(situation));
    }

    /// Whether the primary's agent is restarting its server and has time left (rule F11).
    private static boolean isRestartAwaited(Situation situation, Duration timeout) {
        Milestone reported = Milestone.of(Milestone.Kind.REFUSAL_REPORTED);
        boolean timedOut = situation.view().phase() instanceof Phase.Steady
                ? situation.isMarked(reported) && situation.isDue(reported, timeout)
                : situation.phaseLasted(timeout);
        return !timedOut
                && !situation.of(situation.primary()).isStopping()
                && !(situation.lease() instanceof LeaseStatus.Lapsed)
                && situation.isReporting(situation.primary());
    }

    private static Optional<FailoverHold> paused(Situation situation) {
        return situation
                .view()
                .policy()
                .paused()
                .map(pause -> new FailoverHold(
                        Reason.PAUSED, "paused by " + pause.by() + ": " + pause.reason() + end(pause)));
    }

    private static String end(ClusterPolicy.Pause pause) {
        return pause.until() == null ? "" : ", until " + pause.until();
    }

    /// Crash recovery is awaited for as long as it makes progress.
    private static Optional<FailoverHold> restartInPlace(Situation situation) {
        return situation
                .managed()
                .overrides()
                .get(PolicySetting.ON_CRASH)
                .filter("restart"::equals)
                .map(_ -> "on_crash is restart")
                .or(() -> unfitStandbys(situation))
                .filter(_ ->
                        isRestartAwaited(situation, situation.rules().timeouts().promotion())
                                || situation.isProgressing(situation.primary()))
                .map(why -> new FailoverHold(Reason.RESTART_IN_PLACE, why));
    }

    /// A restart serves the clients better than a standby that would fail them (rule P7).
    private static Optional<String> unfitStandbys(Situation situation) {
        FitnessAssessment fitness = situation.fitness();
        List<NodeId> standbys = situation.view().members().stream()
                .filter(member ->
                        member.electable() && member.profile().election().automatic())
                .map(ClusterView.Member::node)
                .filter(node -> !situation.view().isPrimary(node))
                .toList();
        boolean unfit = standbys.stream()
                .allMatch(node -> fitness.worst(node)
                        .filter(defect -> defect.impact() == Defect.Impact.CLIENTS)
                        .isPresent());
        return unfit && fitness.obstacleToStart(situation.primary()).isEmpty()
                ? standbys.stream()
                        .findFirst()
                        .flatMap(fitness::obstacleToPromotion)
                        .map(why -> "no standby is fit: " + why)
                : Optional.empty();
    }

    /// Limits flapping: whatever made one primary fail may make the next one fail too.
    private static Optional<FailoverHold> recentFailover(Situation situation) {
        FailoverRules.Options options = situation.rules().options();
        if (options.whenPrimaryGone() && !isRestartAwaited(situation, FLAPPING_RESTART_TIMEOUT)) {
            return Optional.empty();
        }
        return situation
                .view()
                .policy()
                .failedOver()
                .filter(last -> !last.acknowledged())
                .filter(last -> age(situation, last).compareTo(options.minimumInterval()) < 0)
                .map(last -> new FailoverHold(
                        Reason.FAILED_OVER_LATELY,
                        "the last failover was " + age(situation, last).toSeconds()
                                + " s ago, minimum-failover-interval is "
                                + options.minimumInterval().toSeconds() + " s"));
    }

    /// Uses the absolute value, so that a wall clock that was set back cannot extend the hold beyond the interval.
    private static Duration age(Situation situation, ClusterPolicy.LastFailover last) {
        return Duration.between(last.at(), situation.now().instant()).abs();
    }

    Blockage blockage(Situation situation) {
        return new Blockage(
                reason, situation.primaryName() + " is down; " + details, () -> Optional.of(explanation(situation)));
    }

    /// Reports that a primary whose loss was reported is writable again without an election. A heartbeat from its
    /// agent is not enough.
    static void emitPrimaryReturned(Situation situation, DecisionBuilder draft) {
        Milestone emitted = Milestone.of(Milestone.Kind.REFUSAL_REPORTED);
        if (!situation.isMarked(emitted) || !situation.of(situation.primary()).is(NodeCondition.WRITABLE)) {
            return;
        }
        draft.clear(emitted);
        draft.emit(EventDraft.of(
                        EventKind.FAILOVER_ABORTED,
                        situation.primaryName() + " recovered and stays primary under term "
                                + situation.view().term())
                .about(situation.primary())
                .withOccurrence(situation.now().instant().toString())
                .because(Reason.PRIMARY_CAME_BACK));
    }

    /// Explains a hold, for which there is no election to explain.
    private Explanation explanation(Situation situation) {
        boolean released = situation.lease() instanceof LeaseStatus.Released;
        Term term = situation.view().term();
        return new Explanation(
                situation.now().instant(),
                new Explanation.Decided(
                        Explanation.Kind.REFUSED,
                        released ? Reason.PRIMARY_RELEASED : Reason.PRIMARY_SILENT,
                        reason,
                        new Explanation.Change(term, situation.primary(), null, null),
                        "No failover was started: " + details),
                new MemberReports(situation, situation.nextTerm()).all(),
                List.of(),
                Map.of());
    }
}
