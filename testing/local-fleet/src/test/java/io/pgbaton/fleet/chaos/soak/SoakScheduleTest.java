package io.pgbaton.fleet.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.chaos.soak.SoakSchedule.Round;
import io.pgbaton.fleet.chaos.soak.SoakSchedule.Theme;
import io.pgbaton.fleet.chaos.soak.SoakStep.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SoakScheduleTest {

    @Test
    void seedDeterminesSchedule() {
        assertThat(rounds(7, 20)).isEqualTo(rounds(7, 20)).isNotEqualTo(rounds(8, 20));
    }

    @Test
    void everyThemeOccursBeforeAnyIsRepeated() {
        for (int seed = 0; seed < 100; seed++) {
            assertThat(rounds(seed, Theme.values().length))
                    .extracting(Round::theme)
                    .containsExactlyInAnyOrder(Theme.values());
        }
    }

    @Test
    void everyRoundHasSeveralFaults() {
        assertThat(rounds(1, 200))
                .allSatisfy(round -> assertThat(round.steps())
                        .filteredOn(step -> step.action().category() == SoakAction.Category.FAULT)
                        .hasSizeGreaterThanOrEqualTo(4));
    }

    @Test
    void usesEveryAction() {
        assertThat(rounds(1, 200).stream()
                        .flatMap(round -> round.steps().stream())
                        .map(SoakStep::action))
                .contains(SoakAction.values());
    }

    @Test
    void firstRoundRestartsTheOnlyStandbyWithTheLastCommits() {
        for (int seed = 0; seed < 100; seed++) {
            Round round = new SoakSchedule(seed).next();
            Target confirming = targets(round, SoakAction.SLOW_ARCHIVE).getFirst();

            assertThat(round.steps())
                    .extracting(SoakStep::action)
                    .containsSubsequence(
                            SoakAction.STALL_REPLAY,
                            SoakAction.WAL_BURST,
                            SoakAction.STALL_STREAM,
                            SoakAction.POWER_OFF,
                            SoakAction.POWER_ON,
                            SoakAction.AWAIT_SUCCESSOR_OF);
            assertThat(targets(round, SoakAction.STALL_STREAM)).hasSize(1).doesNotContain(confirming, Target.PRIMARY);
            assertThat(targets(round, SoakAction.POWER_OFF)).containsExactly(Target.PRIMARY, confirming);
            assertThat(targets(round, SoakAction.POWER_ON)).containsExactly(confirming);
        }
    }

    private static List<Target> targets(Round round, SoakAction action) {
        return round.steps().stream()
                .filter(step -> step.action() == action)
                .map(SoakStep::target)
                .toList();
    }

    private static List<Round> rounds(long seed, int count) {
        return Stream.generate(new SoakSchedule(seed)::next).limit(count).toList();
    }
}
