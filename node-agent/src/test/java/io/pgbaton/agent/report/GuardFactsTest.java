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

    private List<GuardFacts.Fact> look(GuardFacts facts) {
        List<GuardFacts.Fact> told = new ArrayList<>();
        facts.tell(told::add);
        return told;
    }

    @Test
    void reportsEachLineOnceAndDeletesItAfterAcknowledgement() throws IOException {
        GuardFacts facts = new GuardFacts(state, () -> allSent);
        assertThat(look(facts)).isEmpty();
        Files.writeString(state.resolve("facts"), "b:1 4 gave up term 4: so\nb:2 0 killed it\nb:3 ha");

        assertThat(look(facts))
                .containsExactly(
                        new GuardFacts.Fact("b:1", 4, "The guard gave up term 4: so"),
                        new GuardFacts.Fact("b:2", 0, "The guard killed it"));
        assertThat(look(facts)).isEmpty();
        assertThat(state.resolve("facts.telling")).exists();

        allSent = true;
        assertThat(look(facts)).isEmpty();
        assertThat(state.resolve("facts.telling")).doesNotExist();
    }

    @Test
    void nextAgentResendsUnacknowledgedFactsBeforeNewOnes() throws IOException {
        Files.writeString(state.resolve("facts"), "b:1 4 gave up term 4: so\n");
        assertThat(look(new GuardFacts(state, () -> allSent))).hasSize(1);
        Files.writeString(state.resolve("facts"), "b:9 5 gave up term 5: so\n");

        GuardFacts next = new GuardFacts(state, () -> allSent);
        assertThat(look(next)).extracting(GuardFacts.Fact::term).containsExactly(4L);
        assertThat(look(next)).isEmpty();
        allSent = true;
        assertThat(look(next)).extracting(GuardFacts.Fact::term).containsExactly(5L);
    }
}
