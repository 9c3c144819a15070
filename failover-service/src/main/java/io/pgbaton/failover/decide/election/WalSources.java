package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.WalHolders;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Determines the members from which the chosen candidate copies WAL before its promotion (rules E1, F5a).
///
/// The copy from the furthest responder is always required. A member whose server is down has not responded, but its
/// agent serves the WAL on its disk. If a required copy from such a member fails, the next election waits for its
/// server, and continues without it after the promotion timeout.
record WalSources(Situation situation, Phase.Freezing freezing, FreezeAnswers answers) {

    /// The old primary comes first, because an agent of an earlier release fetches only the first tail.
    Decision.@Nullable Tail tailFor(Candidate chosen) {
        Decision.Tail tail = new WalHolders(situation, freezing, answers)
                .source()
                .filter(other -> !isLossAccepted()
                        && !other.isOnNewerTimelineThan(chosen)
                        && Candidate.BY_POSITION.compare(other, chosen) > 0)
                .map(other -> tail(other.node(), true, null))
                .orElse(null);
        for (NodeId node : unanswered().toList().reversed()) {
            boolean required = isNeeded(node, chosen) && !hasCopyFailed(node);
            if (required || mayHaveMore(node, chosen)) {
                tail = tail(node, required, tail);
            }
        }
        return tail;
    }

    /// Whether the election waits for a member from which the last candidate could not copy.
    boolean awaitsServer() {
        return new WalHolders(situation, freezing, answers)
                .furthest()
                .filter(furthest -> unanswered()
                        .anyMatch(node -> hasCopyFailed(node)
                                && isNeeded(node, furthest)
                                && new RecoveryWait(situation, freezing, answers).hasTimeLeft(node)))
                .isPresent();
    }

    /// Whether every candidate must copy all WAL of the old primary, however far it is behind (rule P7).
    boolean isPrimaryTailRequired() {
        return prefersRestart()
                && unanswered().anyMatch(node -> node.equals(situation.lastWriter()) && !hasCopyFailed(node));
    }

    /// The reachable members of the current history that have not reported the end of their WAL, last writer first.
    private Stream<NodeId> unanswered() {
        return FreezeAnswers.trustedServers(situation)
                .filter(this::servesWal)
                .map(ClusterView.Member::node)
                .filter(node -> situation
                        .of(node)
                        .answerTo(freezing.next())
                        .map(FreezeAnswer::position)
                        .isEmpty())
                .sorted(Comparator.comparing(node -> !node.equals(situation.lastWriter())));
    }

    private boolean servesWal(ClusterView.Member member) {
        NodeId node = member.node();
        if (situation.view().isPrimary(node)) {
            // an instance that has just taken over may have no heartbeat of the old primary yet
            return freezing.released()
                    || (situation.lease() instanceof LeaseStatus.Released && situation.isReporting(node));
        }
        NodeEvidence evidence = situation.of(node);
        return situation.isReporting(node)
                && (node.equals(situation.lastWriter())
                        ? FreezeAnswers.wasPrimary(situation, evidence)
                        : !isLossAccepted()
                                && !evidence.withholdsWal()
                                && !evidence.is(NodeCondition.EMPTY)
                                && !evidence.isRestoring()
                                && FreezeAnswers.sharesHistory(situation, node));
    }

    /// A standby that had stopped streaming well before the primary was lost has reported its final position.
    private boolean mayHaveMore(NodeId node, Candidate chosen) {
        return node.equals(situation.lastWriter())
                || isKnownAhead(node, chosen)
                || (!chosen.resumes()
                        && !situation.isDetached(node, situation.rules().lease()));
    }

    /// In asynchronous mode, `on-server-crash` decides whether the WAL of a crashed primary may be lost.
    private boolean isNeeded(NodeId node, Candidate chosen) {
        if (isLossAccepted() || situation.isUnconfirmed(chosen.position().timeline())) {
            return false;
        }
        if (node.equals(situation.lastWriter()) && situation.synchronousSets().isEmpty()) {
            return prefersRestart() || losesWalInSwitchover(chosen);
        }
        return situation.isReporting(node) && isKnownAhead(node, chosen);
    }

    /// The heartbeats of a failed candidate that is restarting show less WAL than it reported for its promotion.
    private boolean isKnownAhead(NodeId node, Candidate chosen) {
        Timeline timeline = chosen.position().timeline();
        Optional<Lsn> reported = situation
                .of(node)
                .heartbeat()
                .map(last -> last.server().wal())
                .filter(wal -> wal.timeline().equals(timeline))
                .flatMap(_ -> situation.reportedEnd(node));
        Optional<Lsn> promised = situation
                .of(node)
                .answerTo(situation.view().term())
                .map(FreezeAnswer::position)
                .filter(position -> position.timeline().equals(timeline))
                .map(FreezeAnswer.Position::furthest);
        return Stream.concat(reported.stream(), promised.stream())
                .anyMatch(end -> end.compareTo(chosen.furthest()) > 0);
    }

    /// A failed switchover and an unfit standby prefer the old primary regardless of the setting.
    boolean prefersRestart() {
        boolean failedSwitchover = freezing.cause() == Reason.PROMOTION_TIMED_OUT && freezing.switchover() != null;
        boolean unfit = answers.promised().stream().anyMatch(standby -> standby.defect() != null)
                && situation
                        .fitness()
                        .obstacleToStart(WalLoss.lastPrimary(situation))
                        .isEmpty();
        return ElectionInitiator.of(freezing) instanceof ElectionInitiator.Automatic
                && situation.synchronousSets().isEmpty()
                && (failedSwitchover
                        || unfit
                        || situation.rules().options().onServerCrash() == FailoverRules.OnServerCrash.RESTART);
    }

    /// A position from before the release may be outdated.
    private boolean losesWalInSwitchover(Candidate chosen) {
        boolean reported = situation
                .of(situation.primary())
                .heartbeat()
                .filter(last ->
                        last.releases(situation.view().term()) && last.server().wal() != null)
                .isPresent();
        return freezing.cause() == Reason.SWITCHOVER_REQUESTED
                && situation
                        .knownEnd(situation.primary())
                        .filter(end -> reported && end.compareTo(chosen.furthest()) <= 0)
                        .isEmpty();
    }

    private boolean hasCopyFailed(NodeId node) {
        return Decision.Tail.sequence(situation.view().reign().tail()).stream()
                .anyMatch(tail -> tail.required() && tail.from().equals(node));
    }

    private boolean isLossAccepted() {
        return freezing.cause() == Reason.LOSS_ACCEPTED;
    }

    private Decision.Tail tail(NodeId from, boolean required, Decision.@Nullable Tail next) {
        String url =
                situation.view().member(from).orElseThrow().profile().address().forPeers();
        return new Decision.Tail(
                from, url, situation.rules().timeouts().tailRescue().toMillis(), required, next);
    }
}
