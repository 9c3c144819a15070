package io.pgbaton.monitor.diagnose;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.CandidateRanking;
import io.pgbaton.assessment.CommitProof;
import io.pgbaton.assessment.Disqualification;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/// The result of the failover service's ranking for the standbys' last heartbeats, if the primary's host failed.
///
/// @param best the standby that would win if there were no lag limit
/// @param lossless whether synchronous replication proves that the winner has every acknowledged commit
/// @param unfit the defect of the winner, if no eligible standby is fit
record Successor(Reason reason, Optional<Candidate> best, boolean lossless, Optional<String> unfit) {

    static Successor of(ClusterSnapshot now, long maximumLag) {
        ClusterView view = now.view();
        List<ClusterPolicy.Synchronous> sets = view.policy().commitsWaitFor().filter(set -> set.required() > 0).stream()
                .toList();
        List<Candidate> voters = view.members().stream()
                .filter(member -> member.electable() || sets.stream().anyMatch(set -> set.has(member.node())))
                .flatMap(member -> response(now, member).stream())
                .toList();
        CommitProof proof =
                new CommitProof(sets, voters.stream().map(Candidate::node).collect(Collectors.toSet()));
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        for (Candidate voter : voters) {
            Disqualification.byOrders(view, voter.node(), false)
                    .or(() -> now.node(voter.node()).promotionBlocker().map(_ -> Disqualification.PROMOTION_BLOCKED))
                    .or(() -> proof.isMissing() ? Optional.of(Disqualification.NOT_SYNCHRONOUS) : Optional.empty())
                    .ifPresent(why -> excluded.put(voter.node(), why));
        }
        String location = view.primary()
                .flatMap(now::profile)
                .map(profile -> profile.election().location())
                .orElse("");
        LongFunction<CandidateRanking> ranking = limit -> new CandidateRanking(
                        limit, now.primaryWritten(), location, new ElectionInitiator.Automatic(), excluded)
                .avoiding(
                        voter -> sets.stream().anyMatch(set -> !set.has(voter.node())),
                        Disqualification.ASYNCHRONOUS,
                        voters);
        CandidateRanking rules = ranking.apply(sets.isEmpty() ? maximumLag : Long.MAX_VALUE);
        RankingResult result = rules.rank(voters);
        // Heartbeats are not simultaneous, so under load every standby leads at times.
        Optional<String> unfit = result.chosen()
                .filter(winner -> winner.defect() != null
                        && rules.rank(voters.stream()
                                        .filter(voter -> voter.defect() == null)
                                        .toList())
                                .chosen()
                                .isEmpty())
                .flatMap(winner -> now.fitness().obstacleToPromotion(winner.node()));
        return new Successor(
                result.reason(),
                result.chosen()
                        .or(() -> ranking.apply(Long.MAX_VALUE).rank(voters).chosen()),
                !sets.isEmpty() && !proof.isMissing(),
                unfit);
    }

    private static Optional<Candidate> response(ClusterSnapshot now, ClusterView.Member member) {
        NodeId node = member.node();
        return now.node(node)
                .heartbeat()
                .filter(last -> !now.view().isPrimary(node)
                        && now.servers().contains(node)
                        && last.servesAs(Role.STANDBY)
                        && !now.replay(node).isRestore())
                .flatMap(Candidate::positionIn)
                .map(position -> new Candidate(
                        node,
                        member.profile(),
                        position,
                        false,
                        false,
                        now.fitness().worst(node).orElse(null)));
    }

    /// Returns the WAL that the primary has written and the best standby has not received.
    Optional<Long> missingBytes(ClusterSnapshot now) {
        return best.flatMap(standby -> now.primaryWritten().map(written -> written.bytesAheadOf(standby.furthest())));
    }
}
