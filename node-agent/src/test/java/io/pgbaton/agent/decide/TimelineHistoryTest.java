package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineHistoryTest {

    private static final TimelineHistory THIRD = TimelineHistory.parse(new Timeline(3), """
            1	0/5000060	no recovery target specified

            2	0/6000000	no recovery target specified
            """);

    @Test
    void sameTimelineHasNotDiverged() {
        assertThat(THIRD.divergence(new Timeline(3), Lsn.parse("0/9000000"))).isEmpty();
    }

    @Test
    void positionBeforeForkHasNotDiverged() {
        assertThat(THIRD.divergence(new Timeline(1), Lsn.parse("0/5000060"))).isEmpty();
        assertThat(THIRD.divergence(new Timeline(2), Lsn.parse("0/5FFFFFF"))).isEmpty();
    }

    @Test
    void measuresDivergenceBeyondFork() {
        assertThat(THIRD.divergence(new Timeline(1), Lsn.parse("0/5000160"))).hasValueSatisfying(divergence -> {
            assertThat(divergence.bytes()).isEqualTo(0x100);
            assertThat(divergence.fork()).contains(Lsn.parse("0/5000060"));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | 1 0/5000060;2 0/6000000 | 3 | 0/6000000
            3 | 1 0/5000060;2 0/5F00000 | 3 | 0/5F00000
            3 | 1 0/5000060;2 0/6800000 | 3 | 0/6000000
            2 | 1 0/5000060             | 3 | 0/6000000
            4 | 1 0/5000000             | 3 | 0/5000000
            3 | 1 0/5000060;2 0/6000000 | 2 | 0/5000060
            4 | 1 0/5000070;2 0/6000000 | 3 | 0/5000060
            """)
    void measuresUnsharedTimelinesFromTheLastCommonPosition(int current, String ends, int unshared, String fork) {
        TimelineHistory other = TimelineHistory.parse(new Timeline(current), ends.replace(';', '\n'));
        Lsn end = Lsn.parse("0/7000000");

        assertThat(THIRD.beyond(other, new Timeline(unshared), end))
                .isEqualTo(new TimelineHistory.Divergence(
                        new Timeline(3), Optional.of(Lsn.parse(fork)), end.bytesAheadOf(Lsn.parse(fork))));
    }

    @Test
    void timelineStartsWherePreviousEnded() {
        assertThat(THIRD.beginOf(new Timeline(3))).contains(Lsn.parse("0/6000000"));
        assertThat(THIRD.beginOf(new Timeline(2))).contains(Lsn.parse("0/5000060"));
        assertThat(THIRD.beginOf(new Timeline(1))).isEmpty();
    }

    @Test
    void switchPointBelongsToNewTimeline() {
        assertThat(THIRD.timelineAt(Lsn.parse("0/500005F"))).isEqualTo(new Timeline(1));
        assertThat(THIRD.timelineAt(Lsn.parse("0/5000060"))).isEqualTo(new Timeline(2));
        assertThat(THIRD.timelineAt(Lsn.parse("0/5FFFFFF"))).isEqualTo(new Timeline(2));
        assertThat(THIRD.timelineAt(Lsn.parse("0/6000000"))).isEqualTo(new Timeline(3));
    }

    @Test
    void noPositionBelongsToEmptyOrSkippedTimeline() {
        TimelineHistory fifth = TimelineHistory.parse(new Timeline(5), "1 0/5000060 a\n3 0/5000060 b\n");

        assertThat(fifth.timelineAt(Lsn.parse("0/500005F"))).isEqualTo(new Timeline(1));
        assertThat(fifth.timelineAt(Lsn.parse("0/5000060"))).isEqualTo(new Timeline(5));
    }

    @Test
    void unknownTimelineHasDiverged() {
        assertThat(THIRD.divergence(new Timeline(4), Lsn.parse("0/1"))).isPresent();
    }
}
