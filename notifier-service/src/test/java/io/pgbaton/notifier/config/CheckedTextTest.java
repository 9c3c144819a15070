package io.pgbaton.notifier.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who may have a text checked may not see what the notifier's host keeps.
class CheckedTextTest {

    private static final String PASSWORD = "correct-horse";
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PASSWORD", PASSWORD, "ODD", "a${" + PASSWORD + "}", "ADDRESS", "https://x.example/%" + PASSWORD);

    @TempDir
    private Path folder;

    @TempDir
    private Path elsewhere;

    private SubscriptionsFile file(String yaml) throws IOException {
        return new SubscriptionsFile(Files.writeString(folder.resolve("subscriptions.yaml"), yaml), ENVIRONMENT::get);
    }

    private static String posting(String... texts) {
        return Stream.of(texts)
                .map(text -> "{post: 'https://x.example/', text: '" + text + "'}")
                .collect(Collectors.joining(", ", "subscriptions: [{name: a, to: [", "]}]"));
    }

    private String complaint(String yaml) throws IOException {
        try {
            file(posting("t")).check(yaml);
            return "";
        } catch (InvalidSubscriptions e) {
            return e.what();
        }
    }

    @Test
    void noComplaintRepeatsASecret() throws IOException {
        Files.writeString(folder.resolve("key"), PASSWORD);

        for (String text : List.of("${${env:PASSWORD}}", "${${file:key}}", "${env:ODD}", "${env:ADDRESS}")) {
            assertThat(complaint(posting(text))).doesNotContain(PASSWORD);
            assertThatThrownBy(file(posting(text))::read)
                    .isInstanceOf(InvalidSubscriptions.class)
                    .hasMessageNotContaining(PASSWORD);
        }
    }

    @Test
    void aGuessIsNotConfirmed() throws IOException {
        assertThat(complaint(posting("${env:PASSWORD}", PASSWORD)))
                .isEqualTo(complaint(posting("${env:PASSWORD}", "another")));
    }

    @Test
    void outsideTheFolderOnlyWhatTheNotifierUsesIsOpened() throws Exception {
        Path key = Files.writeString(elsewhere.resolve("key"), PASSWORD);
        String yaml = posting("${file:" + key + "}");

        assertThat(complaint(yaml)).startsWith("a check does not open");
        assertThat(complaint(posting("${file:" + folder.relativize(key) + "}"))).startsWith("a check does not open");

        SubscriptionsFile own = file(yaml);
        own.read();
        assertThat(own.check(yaml).routing().subscriptions()).hasSize(1);
    }

    @Test
    void whatHasNoEndIsNotRead() throws IOException {
        Files.createSymbolicLink(folder.resolve("zero"), Path.of("/dev/zero"));
        Files.writeString(folder.resolve("long"), "x".repeat(2 << 20));

        assertThat(complaint(posting("${file:zero}"))).contains("not a plain file");
        assertThat(complaint(posting("${file:long}"))).contains("1 MiB at most");
    }

    @Test
    void aCheckLeavesNothingBehind() throws Exception {
        SubscriptionsFile own = file(posting("t"));

        own.check(posting("${env:PASSWORD}"));

        assertThat(own.read().confidential().masked(PASSWORD)).isEqualTo(PASSWORD);
    }
}
