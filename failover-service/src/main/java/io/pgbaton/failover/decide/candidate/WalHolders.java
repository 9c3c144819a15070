package io.pgbaton.failover.decide.candidate;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.CommitProof;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Determines what the responses to an election prove about the cluster's WAL (rules E1, E2).
public record WalHolders(Situation situation, Phase.Freezing freezing, FreezeAnswers answers) {

    public Optional<Candidate> furthest() {
        return answers.all().stream().max(Candidate.BY_POSITION);
    }

    /// The response from which every candidate with less WAL must copy.
    public Optional<Candidate> source() {
        return sources().max(Candidate.BY_POSITION);
    }

    /// A standby with an agent of an earlier release cannot supply WAL, so it is skipped unless commits have waited for
    /// it. A skipped response proves nothing.
    private Stream<Candidate> sources() {
        return answers.all().stream()
                .filter(response -> response.resumes()
                        || !situation.of(response.node()).withholdsWal()
                        || situation.view().isPrimary(response.node())
                        || situation.synchronousSets().stream().anyMatch(set -> set.has(response.node())));
    }

    /// Whether the node's data directory still has all WAL that it ever had. Only replayed WAL counts against a former
    /// primary, because a crash can leave an incomplete record on its standbys.
    public boolean isIntact(Candidate response) {
        boolean replaced = situation
                .of(response.node())
                .answerTo(freezing.next())
                .map(FreezeAnswer::replaced)
                // a registration accepts the directory as it is (rule C1)
                .filter(_ -> situation.view().reign().held().isPresent())
                .orElse(false);
        return !replaced
                && !situation.hasLostWal(response.node(), response.position())
                && !(response.node().equals(situation.lastWriter())
                        && answers.all().stream()
                                .anyMatch(other -> hasReplayedMore(other.position(), response.position())));
    }

    private boolean hasReplayedMore(FreezeAnswer.Position other, FreezeAnswer.Position own) {
        return other.timeline().equals(own.timeline())
                ? other.replayed().compareTo(own.furthest()) > 0
                : other.timeline().compareTo(own.timeline()) > 0 && !situation.isUnconfirmed(other.timeline());
    }

    /// Whether the furthest response has every commit that was acknowledged with synchronous replication.
    public CommitProof proof() {
        Set<NodeId> intact = sources()
                .filter(response ->
                        isIntact(response) && (response.resumes() || !situation.isImpersonated(response.node())))
                .map(Candidate::node)
                .collect(Collectors.toSet());
        boolean complete = (intact.contains(situation.primary()) && hasInheritedAll())
                // a failed candidate that never wrote has added nothing to the commits of the last writer
                || (answers.isStandby(situation.primary()) && hasLastWrites());
        return freezing.cause() == Reason.LOSS_ACCEPTED || complete
                ? new CommitProof(List.of(), intact)
                : situation.commitProof(intact);
    }

    /// The view's primary had every earlier commit when it was chosen, unless it still had to copy WAL.
    private boolean hasInheritedAll() {
        return Decision.Tail.sequence(situation.view().reign().tail()).stream().noneMatch(Decision.Tail::required)
                || answers.of(situation.primary())
                        .filter(own -> situation.isUnconfirmed(own.position().timeline()))
                        .isPresent();
    }

    /// Whether a former primary has responded with all of its WAL, so that no candidate can lose any.
    public boolean hasLastWrites() {
        return answers.formerPrimaries().stream().anyMatch(this::isIntact);
    }
}
