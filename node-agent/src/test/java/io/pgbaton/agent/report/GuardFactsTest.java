package io.pgbaton.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardFactsTest {

    @TempDir
    private Path state;

    private boolean allSent;

    private List<GuardJournal.Entry> poll(GuardJournal facts) {
        List<GuardJournal.Entry> reported = new ArrayList<>();
        facts.publish(reported::add);
        return reported;
    }

    @Test
    void reportsEachLineOnceAndDeletesItAfterAcknowledgement() throws IOException {
        GuardJournal facts = new GuardJournal(state, () -> allSent);
        assertThat(poll(facts)).isEmpty();
        Files.writeString(state.resolve("facts"), "b:1 4 gave up term 4: so\nb:2 0 killed it\nb:3 ha");

        assertThat(poll(facts))
                .containsExactly(
                        new GuardJournal.Entry("b:1", 4, "The guard gave up term 4: so"),
                        new GuardJournal.Entry("b:2", 0, "The guard killed it"));
        assertThat(poll(facts)).isEmpty();
        assertThat(state.resolve("facts.telling")).exists();

        allSent = true;
        assertThat(poll(facts)).isEmpty();
        assertThat(state.resolve("facts.telling")).doesNotExist();
    }

    @Test
    void nextAgentResendsUnacknowledgedFactsBeforeNewOnes() throws IOException {
        Files.writeString(state.resolve("facts"), "b:1 4 gave up term 4: so\n");
        assertThat(poll(new GuardJournal(state, () -> allSent))).hasSize(1);
        Files.writeString(state.resolve("facts"), "b:9 5 gave up term 5: so\n");

        GuardJournal next = new GuardJournal(state, () -> allSent);
        assertThat(poll(next)).extracting(GuardJournal.Entry::term).containsExactly(4L);
        assertThat(poll(next)).isEmpty();
        allSent = true;
        assertThat(poll(next)).extracting(GuardJournal.Entry::term).containsExactly(5L);
    }
}
