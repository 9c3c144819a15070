package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import java.time.Duration;
import java.util.Optional;

/// Recognizes a primary that was lost before any standby reached its timeline. No other node can copy its WAL, so
/// the election waits for it (rule E1).
record LonePrimary(Situation situation, Phase.Freezing freezing, FreezeAnswers answers) {

    /// Prevents a server that always crashes before a standby reaches it from being chosen indefinitely.
    private static final Duration MIN_REPEAT_INTERVAL = Duration.ofMinutes(10);

    /// Whether the view's primary has not responded, may be alone on its timeline and is about to return.
    boolean isAwaited() {
        NodeId last = situation.primary();
        return (!answers.promised().isEmpty() || answers.hasPromised(WalLoss.lastPrimary(situation)))
                && !answers.hasPromised(last)
                && mayChooseAloneAgain()
                && !situation.of(last).isDuplicate(situation.moment())
                && (isBack(last) || (situation.synchronousSets().isEmpty() && mayComeBack(last)));
    }

    boolean isAlone(Candidate former) {
        return former.resumes()
                && !answers.promised().isEmpty()
                && isNewerThanAll(former.position().timeline());
    }

    boolean mayChooseAloneAgain() {
        return situation.isDue(Milestone.of(Milestone.Kind.ALONE_CHOSEN), MIN_REPEAT_INTERVAL);
    }

    /// Whether its agent is reporting, so that its server is about to return.
    private boolean isBack(NodeId last) {
        return (freezing.released() || situation.lease() instanceof LeaseStatus.Released)
                && situation.isReporting(last)
                && (isOnNewestTimeline(last) || mayHaveOpenedTimeline(last))
                && hasTimeLeft(last);
    }

    /// Whether the primary, silent for one lease, gets one more lease to return. If only its agent was killed, the
    /// server has kept accepting writes, and a new agent may need longer than a lease to start on a busy host.
    private boolean mayComeBack(NodeId last) {
        Timeline opened = situation.view().reign().timeline();
        return (opened == null || isNewerThanAll(opened))
                && situation.lease() instanceof LeaseStatus.Lapsed
                && !situation.isReporting(last)
                && !situation.phaseLasted(situation.rules().lease());
    }

    private boolean isOnNewestTimeline(NodeId last) {
        return Optional.ofNullable(situation.view().reign().timeline())
                .or(() -> situation
                        .of(last)
                        .lastHeartbeat()
                        .map(LastHeartbeat::wal)
                        .map(Heartbeat.Wal::timeline))
                .filter(this::isNewerThanAll)
                .isPresent();
    }

    private boolean isNewerThanAll(Timeline own) {
        return answers.promised().stream()
                .allMatch(standby -> standby.position().timeline().compareTo(own) < 0);
    }

    /// Whether the node claimed its term and may have accepted writes that were never reported before it failed.
    /// Only its response to the freeze shows how far it got.
    boolean mayHaveOpenedTimeline(NodeId last) {
        return situation.view().reign().timeline() == null
                && !answers.hasPromised(last)
                && !situation.state().leaseHistory().neverBegan(Term.NONE);
    }

    boolean hasTimeLeft(NodeId node) {
        return new RecoveryWait(situation, freezing, answers).hasTimeLeft(node);
    }
}
