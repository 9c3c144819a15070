package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Lsn;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SynchronousCommitStateTest {

    private static final List<String> BOTH = List.of("n2", "n3");

    @Test
    void settingListsStandbysAndRequiredCount() {
        assertThat(SynchronousCommitState.setting(1, BOTH)).isEqualTo("ANY 1 (\"n2\", \"n3\")");
        assertThat(SynchronousCommitState.setting(2, List.of("a \"b\"", "n3")))
                .isEqualTo("ANY 2 (\"a \"\"b\"\"\", \"n3\")");
        assertThat(SynchronousCommitState.setting(0, List.of())).isEmpty();
    }

    @Test
    void isCompleteOnceEveryProcessHasAppliedSetting() {
        SynchronousCommitState found = found(true, sender("n2", "quorum", 10), sender("n3", "potential", 1));
        assertThat(found.pendingReason(1, BOTH)).isEmpty();
        assertThat(found.pendingReason(2, BOTH))
                .hasValueSatisfying(why -> assertThat(why).contains("configuration"));
    }

    @Test
    void waitsForProcessThatHasNotAppliedSetting() {
        assertThat(found(false, sender("n2", "quorum", 10)).pendingReason(1, BOTH))
                .isPresent();
        assertThat(found(true, sender("n2", "async", 10)).pendingReason(1, BOTH))
                .isPresent();
        assertThat(found(true, sender("n4", "quorum", 10)).pendingReason(1, BOTH))
                .isPresent();
        assertThat(found(true, sender("n4", "async", 10)).pendingReason(1, BOTH))
                .isEmpty();
    }

    @Test
    void countsOnlyListedStandbysThatFlushedPosition() {
        SynchronousCommitState found = found(
                true,
                sender("N2", "quorum", 10),
                sender("n3", "potential", 10),
                sender("n4", "quorum", 10),
                sender("n3", "quorum", 9));
        assertThat(found.countFlushed(new Lsn(10), BOTH)).isEqualTo(1);
        assertThat(found.countFlushed(new Lsn(9), BOTH)).isEqualTo(2);
    }

    private static SynchronousCommitState found(boolean applied, SynchronousCommitState.Sender... senders) {
        return new SynchronousCommitState("ANY 1 (\"n2\", \"n3\")", applied, new Lsn(10), Arrays.asList(senders));
    }

    private static SynchronousCommitState.Sender sender(String name, String state, long flushed) {
        return new SynchronousCommitState.Sender(name, state, new Lsn(flushed));
    }
}
