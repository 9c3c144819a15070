package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import java.time.Duration;
import java.util.Optional;

/// Decides when an election prefers the old primary to a standby with less WAL (rule F5a).
///
/// With `on-server-crash = restart`, the first election chooses a standby that fetches the WAL tail from the old
/// primary's host, which is faster. If it cannot, it gives up its term, and the next election waits for the fenced
/// and restarted old primary. A switchover does the same regardless of that setting.
///
/// A primary that is alone on its timeline is preferred regardless of that setting, because no standby can fetch
/// its WAL tail.
record OldPrimaryPreference(Situation situation, Phase.Freezing freezing, FreezeAnswers answers) {

    /// Prevents a server that always crashes before a standby reaches it from being chosen indefinitely.
    private static final Duration MIN_REPEAT_INTERVAL = Duration.ofMinutes(10);

    /// The preference does not override an operator who requests a standby or accepts the loss. It is also
    /// unnecessary with synchronous replication, where every eligible candidate has all acknowledged commits.
    boolean applies(boolean automatic) {
        boolean failedSwitchover = freezing.cause() == Reason.PROMOTION_TIMED_OUT && freezing.switchover() != null;
        return automatic
                && (failedSwitchover
                        || hasUnfitStandby()
                        || situation.rules().options().onServerCrash() == FailoverRules.OnServerCrash.RESTART)
                && situation.synchronousSets().isEmpty();
    }

    /// A fitter standby may then be chosen with less WAL, so the old primary's tail must not be lost (rule P7).
    private boolean hasUnfitStandby() {
        return answers.promised().stream().anyMatch(standby -> standby.defect() != null)
                && situation
                        .fitness()
                        .obstacleToStart(WalLoss.lastPrimary(situation))
                        .isEmpty();
    }

    /// Whether the old primary's agent is reporting and its server is about to return.
    boolean isExpectedBack(boolean alone) {
        if (alone) {
            return !answers.hasPromised(situation.primary());
        }
        return freezing.cause() == Reason.PROMOTION_TIMED_OUT
                && situation.view().members().stream()
                        .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                        .map(ClusterView.Member::node)
                        .anyMatch(this::isReturning);
    }

    /// Whether the primary was promoted and lost again before any standby that promised reached its timeline. It
    /// then has the only copy of the commits on that timeline.
    boolean isAlone(boolean automatic) {
        NodeId last = situation.primary();
        return automatic
                && !answers.promised().isEmpty()
                && situation.synchronousSets().isEmpty()
                && mayChooseAloneAgain()
                && !situation.of(last).isDuplicate(situation.moment())
                && (isBack(last) || mayComeBack(last));
    }

    boolean mayChooseAloneAgain() {
        return situation.isDue(Milestone.of(Milestone.Kind.ALONE_CHOSEN), MIN_REPEAT_INTERVAL);
    }

    /// Whether its agent is reporting, so that its server is about to return.
    private boolean isBack(NodeId last) {
        return (freezing.released() || situation.lease() instanceof LeaseStatus.Released)
                && situation.isReporting(last)
                && (isOnNewestTimeline(last) || mayHaveOpenedTimeline(last))
                && (answers.hasPromised(last) || hasTimeLeft(last));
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
        return answers.formerPrimaries().stream()
                .filter(candidate -> candidate.node().equals(last))
                .map(candidate -> candidate.position().timeline())
                .findFirst()
                .or(() -> Optional.ofNullable(situation.view().reign().timeline()))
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

    private boolean isReturning(NodeId node) {
        return !situation.view().isPrimary(node)
                && situation.isReporting(node)
                && !situation.of(node).isDuplicate(situation.moment())
                && FreezeAnswers.wasPrimary(situation, situation.of(node))
                && !answers.hasPromised(node)
                && hasTimeLeft(node);
    }

    boolean hasTimeLeft(NodeId node) {
        return new RecoveryWait(situation, freezing, answers).hasTimeLeft(node);
    }
}
