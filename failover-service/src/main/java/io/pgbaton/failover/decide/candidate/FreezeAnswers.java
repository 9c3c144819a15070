package io.pgbaton.failover.decide.candidate;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.CommitProof;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The responses to an open election (rules F3, F4): the standbys that promised, those that are still in contact
/// with the primary (`alive`), and the electable ones that have not responded (`missing`).
///
/// `formerPrimaries` are fenced former primaries that promised. They are chosen only if no standby can be.
public record FreezeAnswers(
        List<Candidate> promised, List<NodeId> alive, List<NodeId> missing, List<Candidate> formerPrimaries) {

    public static FreezeAnswers count(Situation situation, Term next) {
        FreezeAnswers answers =
                new FreezeAnswers(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        situation.view().members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> !situation.of(member.node()).isDuplicate(situation.moment()))
                .filter(member -> isOfThisSystem(situation, member.node()))
                .forEach(member -> answers.add(situation, member, next));
        return answers;
    }

    private void add(Situation situation, ClusterView.Member member, Term next) {
        NodeEvidence node = situation.of(member.node());
        Optional<FreezeAnswer> answer = node.answerTo(next);
        Optional<Candidate> candidate = answer.map(FreezeAnswer::position)
                .map(position -> new Candidate(
                        member.node(),
                        member.profile(),
                        position,
                        answer.map(FreezeAnswer::refused).isPresent(),
                        isAnyLossAccepted(situation) && isReserve(situation, member),
                        situation.fitness().worst(member.node()).orElse(null)));
        if (situation.view().isPrimary(member.node()) || !mayBeCandidate(situation, member, next)) {
            candidate
                    .filter(_ -> situation.view().isPrimary(member.node()) || wasPrimary(situation, node))
                    .ifPresent(formerPrimaries::add);
        } else if (candidate.isPresent()) {
            candidate.filter(one -> !hasDiverged(situation, one.position())).ifPresent(promised::add);
        } else if (answer.isPresent() && situation.isReporting(member.node())) {
            // an "alive" response is ignored once its agent has gone silent
            alive.add(member.node());
        } else if (member.electable()
                || ((isAnyLossAccepted(situation) || isRequested(situation, member.node()))
                        && situation.isReporting(member.node()))) {
            missing.add(member.node());
        }
    }

    /// A standby that is not a voter can be chosen only at an administrator's request (rule P6). If its history may
    /// differ from the primary's, it must be named in `accept-loss`, unless no voter has promised.
    private static boolean mayBeCandidate(Situation situation, ClusterView.Member member, Term next) {
        NodeId node = member.node();
        if (situation.mayVote(member)) {
            return true;
        }
        if (situation.isWithdrawn(node) || wasPrimary(situation, situation.of(node))) {
            return false;
        }
        return isAnyLossAccepted(situation)
                ? isRequested(situation, node) || sharesHistory(situation, node) || !hasVoterPromised(situation, next)
                : isRequested(situation, node) && sharesHistory(situation, node);
    }

    /// Whether the node has followed the last primary, so that its position is comparable with those of the voters.
    public static boolean sharesHistory(Situation situation, NodeId node) {
        return situation
                        .of(node)
                        .heartbeat()
                        .filter(situation::hasFollowedLastPrimary)
                        .isPresent()
                && situation
                        .evidence()
                        .lastWal(node)
                        .filter(wal -> situation.isUnconfirmed(wal.timeline()))
                        .isEmpty();
    }

    private static boolean isRequested(Situation situation, NodeId node) {
        return situation.view().phase() instanceof Phase.Freezing freezing
                && ElectionInitiator.isEmergency(freezing)
                && freezing.switchover() != null
                && node.equals(freezing.switchover().to());
    }

    private static boolean isReserve(Situation situation, ClusterView.Member member) {
        return !situation.mayVote(member)
                || situation.view().isEvacuated(member.node())
                || situation.view().isAtStandbySite(member.node());
    }

    private static boolean hasVoterPromised(Situation situation, Term next) {
        return situation.view().members().stream()
                .filter(voter -> !situation.view().isPrimary(voter.node()) && situation.mayVote(voter))
                .flatMap(voter -> situation.of(voter.node()).answerTo(next).stream())
                .anyMatch(answer -> answer.position() != null);
    }

    private static boolean isAnyLossAccepted(Situation situation) {
        return situation.view().phase() instanceof Phase.Freezing freezing && freezing.cause() == Reason.LOSS_ACCEPTED;
    }

    /// Whether the node is on a timeline that no election opened. It was promoted manually and has diverged from
    /// the primary, whatever its position. It is a candidate only if an operator accepted the loss.
    public static boolean hasDiverged(Situation situation, FreezeAnswer.Position position) {
        Timeline last = situation.view().reign().timeline();
        return last != null
                && !isAnyLossAccepted(situation)
                && position.timeline().compareTo(last) > 0;
    }

    /// Whether the node was the last primary and has released its lease. It then has all WAL that was written.
    public static boolean wasPrimary(Situation situation, NodeEvidence node) {
        Optional<Heartbeat> heartbeat = node.heartbeat();
        return situation
                .view()
                .reign()
                .held()
                .filter(held -> heartbeat
                        .filter(reported -> reported.node().equals(held.node()))
                        .filter(reported -> reported.releases(held.term()))
                        .isPresent())
                .isPresent();
    }

    public static boolean isOfThisSystem(Situation situation, NodeId node) {
        SystemId expected = situation.view().reign().systemId();
        Optional<SystemId> reported = situation.of(node).systemId();
        return expected == null || reported.isEmpty() || reported.get().equals(expected);
    }

    public CommitProof commitProof(Situation situation, Phase.Freezing freezing) {
        return new CommitProof(
                freezing.cause() == Reason.LOSS_ACCEPTED ? List.of() : situation.synchronousSets(), promised);
    }

    public boolean isComplete() {
        return missing.isEmpty() && alive.isEmpty() && !promised.isEmpty();
    }

    /// Returns these responses without the former primaries that cannot be chosen. While the lease may still be
    /// held, only the last primary can be chosen, because the others were never asked for a grant. Excluded
    /// standbys are kept, so that the ranking can report on them.
    public FreezeAnswers admitted(Situation situation, LeaseEndProof leaseEnd) {
        List<Candidate> former = formerPrimaries.stream()
                .filter(candidate -> situation.view().isPrimary(candidate.node()) || leaseEnd.certain())
                .toList();
        return new FreezeAnswers(promised, alive, missing, former);
    }

    /// Whether `node` promised as a standby.
    public boolean isStandby(NodeId node) {
        return promised.stream().anyMatch(candidate -> candidate.node().equals(node));
    }

    public boolean isEmpty() {
        return promised.isEmpty() && formerPrimaries.isEmpty();
    }

    public boolean hasPromised(NodeId node) {
        return isStandby(node)
                || formerPrimaries.stream()
                        .anyMatch(candidate -> candidate.node().equals(node));
    }
}
