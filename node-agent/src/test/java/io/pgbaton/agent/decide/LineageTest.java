package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LineageTest {

    @Test
    void recordsCompletedPromotion() {
        assertThat(promoted(2, 5).opened()).containsExactly(opened(2, 5));
        assertThat(promoted(2, 5).attempt()).isNull();
    }

    @Test
    void recordsInterruptedPromotionIfTimelineExists() {
        Lineage begun = promoted(2, 5).attempting(new Term(7), new Timeline(2));
        assertThat(begun.resolveAttempt(new Timeline(3)).opened()).containsExactly(opened(2, 5), opened(3, 7));
        assertThat(begun.resolveAttempt(new Timeline(2))).isEqualTo(promoted(2, 5));
    }

    @Test
    void secondAttemptKeepsFirst() {
        Lineage begun = Lineage.UNKNOWN.attempting(new Term(5), new Timeline(1));
        assertThat(begun.attempting(new Term(6), new Timeline(2)).opened()).containsExactly(opened(2, 5));
    }

    @Test
    void standbyAdoptsPrimaryHistoryOnSameTimeline() {
        ClusterView view = view(new Phase.Steady(), 3, opened(2, 4), opened(3, 6));
        assertThat(promoted(2, 5).attachedUnder(view, new Timeline(3)).opened())
                .containsExactly(opened(2, 4), opened(3, 6));
        assertThat(promoted(2, 5).attachedUnder(view, new Timeline(2))).isEqualTo(promoted(2, 5));
    }

    @Test
    void ignoresHistoryOfUnsteadyView() {
        Phase promoting = new Phase.Promoting(null, Reason.PRIMARY_SILENT, null);
        assertThat(promoted(2, 5).attachedUnder(view(promoting, 2, opened(2, 4)), new Timeline(2)))
                .isEqualTo(promoted(2, 5));
    }

    @Test
    void r4SameNumberFromAnotherTermIsDifferentTimeline() {
        TimelineHistory same = history(2, "0/5000000");
        assertThat(promoted(2, 5).compare(List.of(opened(2, 6)), same, same, true))
                .isEqualTo(other(2, 5));
        assertThat(promoted(2, 5).isInDoubt(List.of(opened(2, 6)), Optional.empty()))
                .isTrue();
    }

    @Test
    void r4OnlyWalCanShowThatAnAncestorOfThePrimaryIsShared() {
        assertThat(kinship(promoted(2, 5), opened(2, 6)))
                .isEqualTo(new Lineage.Comparison.Undetermined(opened(2, 5), true));
    }

    @Test
    void r4DetectsManualPromotion() {
        Lineage attached = Lineage.UNKNOWN.attachedUnder(view(new Phase.Steady(), 2, opened(2, 4)), new Timeline(2));
        assertThat(attached.writableOn(new Timeline(2))).isEqualTo(attached);

        Lineage manual = attached.writableOn(new Timeline(3));
        assertThat(manual.opened()).containsExactly(opened(2, 4), new ClusterView.Opened(new Timeline(3), Term.NONE));
        assertThat(manual.compare(
                        List.of(opened(2, 4), opened(3, 6)), history(3, "0/5000000"), history(3, "0/5000000"), true))
                .isEqualTo(other(3, 0));
    }

    @Test
    void ownPromotionOrUnknownHistoryIsNotManual() {
        Lineage begun = promoted(2, 5).attempting(new Term(7), new Timeline(2));
        assertThat(begun.writableOn(new Timeline(3))).isEqualTo(begun);
        assertThat(begun.resolveAttempt(new Timeline(3))
                        .writableOn(new Timeline(3))
                        .opened())
                .containsExactly(opened(2, 5), opened(3, 7));
        assertThat(Lineage.UNKNOWN.writableOn(new Timeline(3))).isEqualTo(Lineage.UNKNOWN);
    }

    @Test
    void sameNumberAndTermIsSameTimeline() {
        assertThat(kinship(promoted(2, 5), opened(2, 5), opened(3, 6))).isEqualTo(SAME);
        assertThat(promoted(2, 5).isInDoubt(List.of(opened(2, 5), opened(3, 6)), Optional.of(new Timeline(2))))
                .isFalse();
    }

    @Test
    void r4ComparesWalOfCrashedPromotionThatNextPrimaryMayHaveStreamed() {
        assertThat(kinship(promoted(2, 5), opened(3, 6)))
                .isEqualTo(new Lineage.Comparison.Undetermined(opened(2, 5), true));

        for (String theirs : List.of("1\t0/4000000\tno\n2\t0/6000000\tno\n", "1\t0/5000000\tno\n2\t0/5000000\tno\n")) {
            assertThat(promoted(2, 5)
                            .compare(
                                    List.of(opened(3, 6)),
                                    history(2, "0/5000000"),
                                    TimelineHistory.parse(new Timeline(3), theirs),
                                    true))
                    .isEqualTo(other(2, 5));
        }
    }

    @Test
    void r4SharedTimelineAccountsForItsAncestors() {
        Lineage twice = promoted(2, 5).attempting(new Term(6), new Timeline(2)).resolveAttempt(new Timeline(3));
        TimelineHistory both = TimelineHistory.parse(new Timeline(3), "1\t0/5000000\tno\n2\t0/6000000\tno\n");

        assertThat(twice.compare(List.of(opened(3, 6)), both, both, true)).isEqualTo(SAME);
        assertThat(twice.compare(List.of(opened(3, 7)), both, both, true)).isEqualTo(other(2, 5));
    }

    @Test
    void r4ComparesWalAfterFollowingFromUnrecordedTimeline() {
        TimelineHistory both = TimelineHistory.parse(new Timeline(3), "1\t0/5000000\tno\n2\t0/6000000\tno\n");

        assertThat(promoted(2, 5).compare(List.of(opened(3, 6)), both, both, true))
                .isEqualTo(new Lineage.Comparison.Undetermined(opened(2, 5), true));
    }

    @Test
    void r4ComparesWalAfterSeveralUnrecordedTimelines() {
        String shared = "1\t0/5000000\tno\n2\t0/6000000\tno\n";
        TimelineHistory ours = TimelineHistory.parse(new Timeline(3), shared);
        TimelineHistory theirs = TimelineHistory.parse(new Timeline(4), shared + "3\t0/7000000\tno\n");
        Lineage provisional = new Lineage(List.of(opened(2, 5), opened(3, 6)), null, new Timeline(3));

        assertThat(provisional.compare(List.of(opened(4, 7)), ours, theirs, true))
                .isEqualTo(new Lineage.Comparison.Undetermined(opened(2, 5), true));
    }

    @Test
    void noConflictIfOtherServerLacksTimeline() {
        TimelineHistory without =
                TimelineHistory.parse(new Timeline(3), "1\t0/5000000\tno recovery target specified\n");
        assertThat(promoted(2, 5).compare(List.of(opened(3, 6)), history(2, "0/5000000"), without, true))
                .isEqualTo(SAME);
    }

    @Test
    void noConflictIfViewDoesNotListTimeline() {
        assertThat(kinship(promoted(2, 5))).isEqualTo(SAME);
        assertThat(promoted(3, 5)
                        .compare(List.of(opened(2, 4)), history(3, "0/5000000"), history(3, "0/5000000"), true))
                .isEqualTo(SAME);
    }

    @Test
    void r4ComparesUnrecordedTimelineByStartAndThenContent() {
        Lineage.Comparison begunElsewhere =
                promoted(2, 5).compare(List.of(opened(2, 5)), history(3, "0/6000000"), history(3, "0/7000000"), true);
        assertThat(begunElsewhere).isEqualTo(other(3, 0));
        Lineage.Comparison begunThere =
                promoted(2, 5).compare(List.of(opened(2, 5)), history(3, "0/6000000"), history(3, "0/6000000"), true);
        assertThat(begunThere).isInstanceOfSatisfying(Lineage.Comparison.Undetermined.class, untold -> {
            assertThat(untold.unexplained()).isTrue();
            assertThat(untold.resolve(true)).isEqualTo(SAME);
            assertThat(untold.resolve(false)).isEqualTo(other(3, 0));
        });
        assertThat(promoted(2, 5).isInDoubt(List.of(opened(2, 5)), Optional.of(new Timeline(3))))
                .isTrue();
    }

    @Test
    void r4UnknownHistoryIsNotSuspicious() {
        Lineage.Comparison unknown =
                Lineage.UNKNOWN.compare(List.of(opened(2, 4)), history(2, "0/5000000"), history(2, "0/5000000"), true);
        assertThat(unknown).isEqualTo(new Lineage.Comparison.Undetermined(opened(2, 0), false));
        assertThat(Lineage.UNKNOWN.isInDoubt(List.of(opened(2, 4)), Optional.of(new Timeline(2))))
                .isTrue();
        assertThat(Lineage.UNKNOWN.isInDoubt(List.of(), Optional.of(new Timeline(2))))
                .isFalse();
    }

    @Test
    void r4ComparesRecordedTimelineAfterFailure() {
        Lineage.Comparison seen =
                promoted(3, 6).compare(List.of(opened(3, 6)), history(3, "0/6000000"), history(3, "0/6000000"), false);
        assertThat(seen).isEqualTo(new Lineage.Comparison.Undetermined(opened(3, 6), false));
        assertThat(((Lineage.Comparison.Undetermined) seen).resolve(false)).isEqualTo(other(3, 6));
    }

    private static final Lineage.Comparison SAME = new Lineage.Comparison.Same();

    private static Lineage.Comparison other(long timeline, long term) {
        return new Lineage.Comparison.Different(opened(timeline, term));
    }

    /// Compares with a server on timeline 3 whose timeline 2 starts at the same LSN.
    private static Lineage.Comparison kinship(Lineage own, ClusterView.Opened... known) {
        TimelineHistory theirs = TimelineHistory.parse(new Timeline(3), "1\t0/5000000\tno\n2\t0/6000000\tno\n");
        return own.compare(List.of(known), history(2, "0/5000000"), theirs, true);
    }

    private static TimelineHistory history(long current, String begin) {
        return TimelineHistory.parse(
                new Timeline(current), (current - 1) + "\t" + begin + "\tno recovery target specified\n");
    }

    private static Lineage promoted(long timeline, long term) {
        return Lineage.UNKNOWN
                .attempting(new Term(term), new Timeline(timeline - 1))
                .resolveAttempt(new Timeline(timeline));
    }

    private static ClusterView.Opened opened(long timeline, long term) {
        return new ClusterView.Opened(new Timeline(timeline), new Term(term));
    }

    private static ClusterView view(Phase phase, long timeline, ClusterView.Opened... opened) {
        ClusterView.Reign reign = new ClusterView.Reign(
                new Term(9),
                new NodeId(1),
                null,
                new Timeline(timeline),
                Stream.of(opened).toList(),
                null);
        return new ClusterView(new ClusterId("orders"), 4, reign, phase, List.of());
    }
}
