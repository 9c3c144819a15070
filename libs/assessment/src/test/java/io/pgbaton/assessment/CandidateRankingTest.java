package io.pgbaton.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CandidateRankingTest {

    private static final CandidateRanking RANKING =
            new CandidateRanking(0x2000, Optional.of(Lsn.parse("0/6000")), "here", new ElectionInitiator.Automatic());

    private static Candidate candidate(int node, String lsn) {
        return candidate(node, lsn, new NodeProfile.Election(100, "here", true));
    }

    private static Candidate candidate(int node, String lsn, NodeProfile.Election election) {
        return on(1, node, lsn, election);
    }

    private static Candidate on(long timeline, int node, String lsn, NodeProfile.Election election) {
        NodeProfile profile = new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                election,
                new NodeProfile.Address("host=x", "http://x"),
                new NodeProfile.Software("test", null));
        return new Candidate(
                new NodeId(node),
                profile,
                new FreezeAnswer.Position(new Timeline(timeline), Lsn.parse(lsn), Lsn.parse(lsn)));
    }

    private static String chosen(RankingResult ranking) {
        return ranking.chosen().map(Candidate::name).orElse("nobody");
    }

    @Test
    void choosesMostAdvancedAndExplainsTheOthers() {
        RankingResult ranking = RANKING.rank(List.of(candidate(3, "0/4000"), candidate(2, "0/5000")));
        assertThat(chosen(ranking)).isEqualTo("n2");
        assertThat(ranking.reason()).isEqualTo(Reason.FURTHEST_LSN);
        assertThat(ranking.summary()).isEqualTo("n2 0/5000 chosen; n3 0/4000 is behind by 4096 bytes");
    }

    @Test
    void prefersNewerTimelineToHigherLsn() {
        NodeProfile.Election usual = new NodeProfile.Election(100, "here", true);
        RankingResult ranking = RANKING.rank(List.of(on(1, 2, "0/6000", usual), on(2, 3, "0/5000", usual)));
        assertThat(chosen(ranking)).isEqualTo("n3");
        assertThat(ranking.summary()).contains("n2 0/6000 is on timeline 1, older than 2");
    }

    @Test
    void breaksTiesByPriorityThenLocationThenLowestId() {
        Candidate low = candidate(2, "0/5000", new NodeProfile.Election(50, "here", true));
        Candidate remote = candidate(3, "0/5000", new NodeProfile.Election(100, "there", true));
        Candidate five = candidate(5, "0/5000");
        Candidate four = candidate(4, "0/5000");
        assertThat(chosen(RANKING.rank(List.of(low, remote, five, four)))).isEqualTo("n4");
        assertThat(chosen(RANKING.rank(List.of(low, remote)))).isEqualTo("n3");
    }

    private static Candidate replaying(int node, String flushed, String replayed, @Nullable String blocked) {
        return new Candidate(
                new NodeId(node),
                candidate(node, flushed).profile(),
                new FreezeAnswer.Position(new Timeline(1), Lsn.parse(flushed), Lsn.parse(replayed), blocked));
    }

    @Test
    void ranksBlockedReplayLastAtEqualLsn() {
        Candidate blocked = replaying(2, "0/5000", "0/1000", "a query needs rows that it removes");
        Candidate healthy = replaying(3, "0/5000", "0/5000", null);

        RankingResult ranking = RANKING.rank(List.of(blocked, healthy));

        assertThat(chosen(ranking)).isEqualTo("n3");
        assertThat(ranking.summary())
                .isEqualTo(
                        "n3 0/5000 chosen; n2 0/5000 would take longer to promote: it has 16384 bytes to replay, and a query"
                                + " needs rows that it removes");
    }

    @Test
    void prefersSmallerReplayBacklog() {
        Candidate much = replaying(2, "1/0", "0/A0000000", null);
        Candidate little = replaying(3, "1/0", "0/FFFFF000", null);

        assertThat(chosen(RANKING.rank(List.of(much, little)))).isEqualTo("n3");
    }

    @Test
    void choosesMostAdvancedDespiteBlockedReplayAndReportsIt() {
        Candidate blocked = replaying(2, "0/5000", "0/1000", "it is paused");
        Candidate behind = candidate(3, "0/4000");

        RankingResult ranking = RANKING.rank(List.of(behind, blocked));

        assertThat(chosen(ranking)).isEqualTo("n2");
        assertThat(ranking.evaluated().getFirst().why())
                .isEqualTo(
                        "no other candidate has more WAL than the node: it has 16384 bytes to replay, and it is paused");
    }

    @Test
    void ignoresPausedReplayWithoutBacklog() {
        Candidate paused = replaying(2, "0/5000", "0/5000", "it is paused");

        assertThat(chosen(RANKING.rank(List.of(candidate(3, "0/5000"), paused))))
                .isEqualTo("n2");
    }

    @Test
    void neverChoosesPriorityZero() {
        RankingResult ranking =
                RANKING.rank(List.of(candidate(2, "0/6000", new NodeProfile.Election(0, "here", true))));
        assertThat(chosen(ranking)).isEqualTo("nobody");
        assertThat(ranking.reason()).isEqualTo(Reason.NO_CANDIDATE);
        assertThat(ranking.summary()).isEqualTo("n2 0/6000 has priority 0");
    }

    @Test
    void choosesManualNodesOnlyForOperator() {
        List<Candidate> manual = List.of(candidate(2, "0/6000", new NodeProfile.Election(100, "here", false)));
        assertThat(RANKING.rank(manual).reason()).isEqualTo(Reason.FAILOVER_MANUAL);
        CandidateRanking byOperator =
                new CandidateRanking(0x2000, Optional.empty(), "here", new ElectionInitiator.ByOperator(new NodeId(2)));
        assertThat(byOperator.rank(manual).reason()).isEqualTo(Reason.CHOSEN_BY_OPERATOR);
    }

    @Test
    void lagAboveTheLimitDisqualifies() {
        RankingResult ranking = RANKING.rank(List.of(candidate(2, "0/3000")));
        assertThat(chosen(ranking)).isEqualTo("nobody");
        assertThat(ranking.reason()).isEqualTo(Reason.LAG_ABOVE_LIMIT);
    }

    @Test
    void choosesRequestedStandbyUnlessAnotherHasMoreWal() {
        CandidateRanking byOperator =
                new CandidateRanking(0x2000, Optional.empty(), "here", new ElectionInitiator.ByOperator(new NodeId(3)));
        assertThat(chosen(byOperator.rank(List.of(candidate(2, "0/5000"), candidate(3, "0/5000")))))
                .isEqualTo("n3");
        assertThat(chosen(byOperator.rank(List.of(candidate(2, "0/6000"), candidate(3, "0/5000")))))
                .isEqualTo("n2");
    }
}
