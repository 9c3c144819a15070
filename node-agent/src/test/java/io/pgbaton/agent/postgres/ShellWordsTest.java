package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.migration.assess.SettingsTranslator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ShellWordsTest {

    @Test
    void readsEscapedQuotesInServerOptions() {
        assertThat(ShellWords.serverOptions("-o \"--config-file=\\\"/a b/p.conf\\\" --port=\\\"5\\\"\""))
                .containsExactly("--config-file=/a b/p.conf", "--port=5");
    }

    @Test
    void quotedWordsSurviveBothLevels() {
        Random random = new Random(1);
        String alphabet = "a '\"\\$`=";
        for (int i = 0; i < 2_000; i++) {
            String word = random.ints(random.nextInt(8), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            assertThat(ShellWords.split(ShellWords.quoted(word) + " b")).containsExactly(word, "b");
            assertThat(ShellWords.serverOptions(SettingsTranslator.toPgCtlOptions(List.of(word, "b"))))
                    .containsExactly(word, "b");
        }
    }
}
