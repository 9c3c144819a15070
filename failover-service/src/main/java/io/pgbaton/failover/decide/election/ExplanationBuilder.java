package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Builds the explanation of an election decision from the inputs of that decision. No decision depends on it.
public record ExplanationBuilder(Situation situation, Phase.Freezing freezing, FreezeAnswers answers) {

    /// Explains the choice of a candidate. [PromotionEvents] emits it when the promotion has completed.
    public Explanation chosen(Candidate candidate, Reason reason, List<Explanation.Weighed> evaluated) {
        NodeId to = candidate.node();
        return explanation(
                new Explanation.Decided(
                        kind(former().equals(to)),
                        freezing.cause(),
                        reason,
                        new Explanation.Change(freezing.next(), former(), to, gap(candidate)),
                        situation.name(to) + " was chosen as primary"),
                withUnranked(evaluated));
    }

    /// The primary proved alive (rule F10).
    public Explanation reaffirmed() {
        NodeId same = situation.primary();
        Explanation.Change change = new Explanation.Change(freezing.next(), same, same, 0L);
        return explanation(
                new Explanation.Decided(
                        Explanation.Kind.REAFFIRMED,
                        freezing.cause(),
                        Reason.PRIMARY_CAME_BACK,
                        change,
                        situation.primaryName() + " stays primary"),
                withUnranked(List.of(new Explanation.Weighed(
                        same, situation.primaryName(), null, true, Reason.PRIMARY_CAME_BACK.meaning()))));
    }

    /// Explains why no candidate was chosen, either for now or until an operator intervenes.
    public Explanation noneChosen(Explanation.Kind kind, RankingResult ranking) {
        return explanation(
                new Explanation.Decided(
                        kind,
                        freezing.cause(),
                        ranking.reason(),
                        new Explanation.Change(situation.view().term(), former(), null, smallestGap()),
                        "No failover: " + ranking.reason().meaning()),
                withUnranked(ranking.evaluated()));
    }

    private Explanation explanation(Explanation.Decided decided, List<Explanation.Weighed> candidates) {
        SlowestAnswer waiting = new SlowestAnswer(situation, freezing.next(), answers);
        // a primary that came back ended the election, regardless of the responses
        boolean counted = decided.reason() != Reason.PRIMARY_CAME_BACK;
        return new Explanation(
                situation.now().instant(),
                decided,
                new MemberReports(situation, freezing.next()).all(),
                candidates,
                new PhaseTimes(situation).soFar(),
                waiting.answers(),
                counted ? waiting.last() : null);
    }

    private Explanation.Kind kind(boolean same) {
        if (same) {
            return Explanation.Kind.REAFFIRMED;
        }
        return freezing.switchover() == null ? Explanation.Kind.FAILOVER : Explanation.Kind.SWITCHOVER;
    }

    private NodeId former() {
        return WalLoss.lastPrimary(situation);
    }

    private @Nullable Long gap(Candidate candidate) {
        return WalLoss.from(situation, candidate.furthest()).orElse(null);
    }

    private @Nullable Long smallestGap() {
        return answers.promised().stream()
                .flatMap(candidate -> Optional.ofNullable(gap(candidate)).stream())
                .min(Long::compare)
                .orElse(null);
    }

    /// Appends the servers that were not ranked.
    private List<Explanation.Weighed> withUnranked(List<Explanation.Weighed> evaluated) {
        List<Explanation.Weighed> all = new ArrayList<>(evaluated);
        situation.view().members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> all.stream().noneMatch(one -> one.node().equals(member.node())))
                .map(this::unranked)
                .forEach(all::add);
        return all;
    }

    private Explanation.Weighed unranked(ClusterView.Member member) {
        Lsn end = answers.of(member.node()).map(Candidate::furthest).orElse(null);
        return new Explanation.Weighed(member.node(), situation.name(member.node()), end, false, whyUnranked(member));
    }

    private String whyUnranked(ClusterView.Member member) {
        NodeId node = member.node();
        if (situation.view().isPrimary(node) && !node.equals(former())) {
            return "was chosen earlier, but its promotion failed";
        }
        if (node.equals(former())) {
            return freezing.switchover() == null ? "is the primary that was lost" : "is the outgoing primary";
        }
        if (member.profile().election().priority() == 0) {
            return "has priority 0";
        }
        if (answers.alive().contains(node)) {
            return "is still in contact with the primary and did not promise";
        }
        if (!member.electable()) {
            return "is not electable at the moment";
        }
        if (answers.missing().contains(node)) {
            return "did not respond";
        }
        if (answers.of(node).isPresent()) {
            return "has promised, but the election ended or is waiting before the candidates are compared";
        }
        if (hasDiverged(node)) {
            return "is on a timeline that no election opened";
        }
        if (FreezeAnswers.trustedServers(situation).noneMatch(member::equals)) {
            return "is ignored, because it has two agents or the data of another cluster";
        }
        return situation.of(node).answerTo(freezing.next()).isEmpty()
                ? "did not respond"
                : "has responded, but its final WAL position is unknown";
    }

    private boolean hasDiverged(NodeId node) {
        return situation
                .of(node)
                .answerTo(freezing.next())
                .map(FreezeAnswer::position)
                .filter(position -> FreezeAnswers.hasDiverged(situation, position))
                .isPresent();
    }
}
