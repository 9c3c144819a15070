package io.pgbaton.fleet.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.chaos.soak.SoakHistory.Append;
import io.pgbaton.fleet.chaos.soak.SoakHistory.Read;
import io.pgbaton.fleet.chaos.soak.SoakHistory.ReportedLoss;
import io.pgbaton.fleet.chaos.soak.SoakHistory.Result;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SoakHistoryTest {

    private static final List<Append> APPENDS = List.of(
            new Append(1, Result.ACKNOWLEDGED, 1, 3, 10, true),
            new Append(2, Result.ACKNOWLEDGED, 1, 3, 20, false),
            new Append(3, Result.UNKNOWN, 1, 3, 30, false),
            new Append(4, Result.FAILED, 1, 3, 40, false));

    @Test
    void unknownAppendMayOrMayNotSurvive() {
        assertThat(violations(Set.of(1L, 2L))).isEmpty();
        assertThat(violations(Set.of(1L, 2L, 3L))).isEmpty();
    }

    @Test
    void strictModeRejectsEvenReportedLoss() {
        assertThat(afterTotalLoss(SoakMode.STRICT, new ReportedLoss(1, 3, OptionalLong.of(2), 50)))
                .singleElement()
                .asString()
                .startsWith("2 acknowledged values were lost in strict mode");
    }

    @Test
    void modeOnRejectsReportedLossOfSynchronousCommit() {
        assertThat(afterTotalLoss(SoakMode.ON, new ReportedLoss(1, 3, OptionalLong.of(2), 50)))
                .singleElement()
                .asString()
                .startsWith("1 acknowledged values were lost in on mode");
    }

    @Test
    void asynchronousModeAcceptsReportedLoss() {
        assertThat(afterTotalLoss(SoakMode.ASYNC, new ReportedLoss(1, 3, OptionalLong.of(2), 50)))
                .isEmpty();
        assertThat(afterTotalLoss(SoakMode.ASYNC, new ReportedLoss(1, 3, OptionalLong.empty(), 50)))
                .isEmpty();
    }

    @Test
    void rejectsUnderstatedLoss() {
        assertThat(afterTotalLoss(SoakMode.ASYNC, new ReportedLoss(1, 3, OptionalLong.of(1), 50)))
                .singleElement()
                .asString()
                .startsWith("1 acknowledged values were lost without a report");
    }

    @Test
    void ignoresReportsOfOtherLosses() {
        ReportedLoss otherNode = new ReportedLoss(2, 3, OptionalLong.of(9), 50);
        ReportedLoss laterTimeline = new ReportedLoss(1, 4, OptionalLong.of(9), 50);
        ReportedLoss earlier = new ReportedLoss(1, 1, OptionalLong.of(9), 5);

        assertThat(afterTotalLoss(SoakMode.ASYNC, otherNode, laterTimeline, earlier))
                .singleElement()
                .asString()
                .startsWith("2 acknowledged values were lost without a report");
    }

    @Test
    void rejectsValuesThatWereNeverCommitted() {
        assertThat(violations(Set.of(1L, 2L, 4L), new Read(5, 9, Result.ACKNOWLEDGED, Set.of(9L), 50)))
                .singleElement()
                .asString()
                .endsWith("failed or never ran, such as [4, 9]");
    }

    @Test
    void readMustReturnValuesAcknowledgedBeforeItStarted() {
        assertThat(violations(Set.of(1L, 2L), new Read(1, 4, Result.ACKNOWLEDGED, Set.of(1L), 15)))
                .isEmpty();
        assertThat(violations(Set.of(1L, 2L), new Read(1, 4, Result.FAILED, Set.of(), 25)))
                .isEmpty();
        assertThat(violations(Set.of(1L, 2L), new Read(1, 4, Result.ACKNOWLEDGED, Set.of(1L), 25)))
                .singleElement()
                .asString()
                .contains("missing from a later read", "value=2");
    }

    private static List<String> violations(Set<Long> surviving, Read... reads) {
        return new SoakHistory(APPENDS, List.of(reads)).violations(SoakMode.STRICT, surviving, List.of());
    }

    private static List<String> afterTotalLoss(SoakMode mode, ReportedLoss... reports) {
        return new SoakHistory(APPENDS, List.of()).violations(mode, Set.of(), List.of(reports));
    }
}
