package io.pgbaton.failover.decide.candidate;

import io.pgbaton.assessment.Candidate;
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
import io.pgbaton.contracts.report.Role;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeEvidence;
import io.pgbaton.failover.evidence.ReceivedAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The responses to an open election (rules F3, F4), from the members that are on the cluster's current history.
///
/// @param promised the standbys that promised and are candidates. A failed candidate that never wrote is one of them.
/// @param alive the candidates that are still in contact with the primary
/// @param missing the candidates that have not responded
/// @param formerPrimaries the nodes that promised and may have accepted the last writes
/// @param others the standbys that promised and are not candidates. They can still supply WAL (rule E1).
/// @param pending the standbys that are not candidates and may still promise
public record FreezeAnswers(
        List<Candidate> promised,
        List<NodeId> alive,
        List<NodeId> missing,
        List<Candidate> formerPrimaries,
        List<Candidate> others,
        List<NodeId> pending) {

    public static FreezeAnswers count(Situation situation, Term next) {
        FreezeAnswers answers = new FreezeAnswers(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
        trustedServers(situation).forEach(member -> answers.add(situation, member, next));
        return answers;
    }

    /// The servers of this database system whose reports can be attributed to one agent.
    public static Stream<ClusterView.Member> trustedServers(Situation situation) {
        return situation.view().servers().stream()
                .filter(member -> !situation.of(member.node()).isDuplicate(situation.moment()))
                .filter(member -> isOfThisSystem(situation, member.node()));
    }

    private void add(Situation situation, ClusterView.Member member, Term next) {
        NodeId node = member.node();
        Optional<FreezeAnswer> answer = situation.of(node).answerTo(next).filter(_ -> !mayUnderstate(situation, node));
        Optional<Candidate> candidate = answer.map(FreezeAnswer::position)
                .map(position -> new Candidate(
                        node,
                        member.profile(),
                        position,
                        answer.map(FreezeAnswer::refused).isPresent(),
                        isAnyLossAccepted(situation) && isReserve(situation, member),
                        situation.fitness().worst(node).orElse(null),
                        mayHaveWritten(situation, node, position)));
        if (situation.view().isPrimary(node) || node.equals(situation.lastWriter())) {
            candidate.ifPresent(one -> (one.resumes() ? formerPrimaries : promised).add(one));
        } else if (!mayBeCandidate(situation, member, next)) {
            addOther(situation, node, candidate);
        } else if (candidate.isPresent()) {
            candidate.filter(one -> !hasDiverged(situation, one.position())).ifPresent(promised::add);
        } else if (answer.isPresent() && situation.isReporting(node)) {
            // an "alive" response is ignored once its agent has gone silent
            alive.add(node);
        } else if (member.electable()
                || ((isAnyLossAccepted(situation) || isRequested(situation, node)) && situation.isReporting(node))) {
            missing.add(node);
        } else {
            addOther(situation, node, candidate);
        }
    }

    /// Whether the node's last response has a position that its replay may still pass (rule F4a). A former primary
    /// replays all of its WAL before it accepts connections.
    public static boolean mayUnderstate(Situation situation, NodeId node) {
        return !node.equals(situation.lastWriter())
                && Optional.ofNullable(situation.of(node).lastAnswer())
                        .map(ReceivedAnswer::idle)
                        .filter(idle -> idle.duration()
                                        .compareTo(situation.rules().timeouts().promotion())
                                < 0)
                        .isPresent();
    }

    private void addOther(Situation situation, NodeId node, Optional<Candidate> response) {
        // an instance that has just taken over may have no heartbeat of the node yet
        boolean unknown = situation.of(node).heartbeat().isEmpty();
        if (!unknown && !sharesHistory(situation, node)) {
            response.filter(one -> isInherited(situation, one)).ifPresent(others::add);
            return;
        }
        if (unknown || (response.isEmpty() && mayRespond(situation, node))) {
            pending.add(node);
        } else {
            response.filter(one -> !situation.isUnconfirmed(one.position().timeline()))
                    .ifPresent(others::add);
        }
    }

    /// Whether the last writer had all WAL of this response when it was promoted. A node that has not followed it yet
    /// is then on the current history too. The term of the node identifies its timeline (rule R4).
    private static boolean isInherited(Situation situation, Candidate response) {
        List<ClusterView.Opened> opened = situation.view().reign().opened();
        NodeId writer = situation.lastWriter();
        Timeline timeline = response.position().timeline();
        Term term = situation
                .of(response.node())
                .heartbeat()
                .map(last -> last.standing().term())
                .orElse(Term.NONE);
        return writer != null
                && opened.stream().anyMatch(each -> each.timeline().equals(timeline) && term.isAtLeast(each.term()))
                && situation
                        .of(writer)
                        .answerTo(opened.getLast().term())
                        .map(FreezeAnswer::position)
                        .filter(start -> start.timeline().equals(timeline)
                                && start.furthest().compareTo(response.furthest()) >= 0)
                        .isPresent();
    }

    /// A standby that fell silent together with the primary may only be slow to reconnect after a Kafka outage.
    private static boolean mayRespond(Situation situation, NodeId node) {
        MonotonicTime lost = situation
                .of(situation.primary())
                .lastHeartbeat()
                .map(LastHeartbeat::at)
                .orElse(situation.moment());
        return situation
                .of(node)
                .lastHeartbeat()
                .filter(last -> last.heartbeat().servesAs(Role.STANDBY))
                .filter(last -> situation.isReporting(node)
                        || last.at().plus(situation.rules().silenceTimeout()).compareTo(lost) > 0)
                .isPresent();
    }

    /// A candidate that is still on an earlier timeline has never written (rule E3). One that an administrator chose
    /// in an emergency keeps its exemptions for as long as the request lasts.
    private static boolean mayHaveWritten(Situation situation, NodeId node, FreezeAnswer.Position position) {
        ClusterView view = situation.view();
        boolean emergency = view.phase() instanceof Phase.Freezing freezing
                && freezing.cause() == Reason.PROMOTION_TIMED_OUT
                && freezing.switchover() != null
                && freezing.switchover().inEmergency();
        return node.equals(situation.lastWriter())
                || (view.isPrimary(node)
                        && (emergency
                                || view.reign().opened().isEmpty()
                                || situation.isUnconfirmed(position.timeline())));
    }

    /// A standby that is not a voter can be chosen only at an administrator's request (rule P6). If its history may
    /// differ from the primary's, it must be named in `accept-loss`, unless no voter has promised.
    private static boolean mayBeCandidate(Situation situation, ClusterView.Member member, Term next) {
        NodeId node = member.node();
        if (situation.mayVote(member)) {
            return true;
        }
        if (situation.isWithdrawn(node)) {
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

    /// Every node that has reported the end of its WAL.
    public List<Candidate> all() {
        return Stream.of(formerPrimaries, promised, others)
                .flatMap(List::stream)
                .toList();
    }

    public Optional<Candidate> of(NodeId node) {
        return all().stream().filter(response -> response.node().equals(node)).findFirst();
    }

    public boolean isComplete() {
        return missing.isEmpty() && alive.isEmpty() && pending.isEmpty() && !promised.isEmpty();
    }

    public FreezeAnswers withoutFormerPrimaries() {
        return new FreezeAnswers(promised, alive, missing, List.of(), others, pending);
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
