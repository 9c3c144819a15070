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

/// Tests that validating submitted text does not expose the host's secrets.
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
    void errorsNeverContainSecrets() throws IOException {
        Files.writeString(folder.resolve("key"), PASSWORD);

        for (String text : List.of("${${env:PASSWORD}}", "${${file:key}}", "${env:ODD}", "${env:ADDRESS}")) {
            assertThat(complaint(posting(text))).doesNotContain(PASSWORD);
            assertThatThrownBy(file(posting(text))::read)
                    .isInstanceOf(InvalidSubscriptions.class)
                    .hasMessageNotContaining(PASSWORD);
        }
    }

    @Test
    void doesNotConfirmGuessedSecret() throws IOException {
        assertThat(complaint(posting("${env:PASSWORD}", PASSWORD)))
                .isEqualTo(complaint(posting("${env:PASSWORD}", "another")));
    }

    @Test
    void opensOutsideFilesOnlyIfAlreadyReferenced() throws Exception {
        Path key = Files.writeString(elsewhere.resolve("key"), PASSWORD);
        String yaml = posting("${file:" + key + "}");

        assertThat(complaint(yaml)).startsWith("validation cannot open");
        assertThat(complaint(posting("${file:" + folder.relativize(key) + "}"))).startsWith("validation cannot open");

        SubscriptionsFile own = file(yaml);
        own.read();
        assertThat(own.check(yaml).routing().subscriptions()).hasSize(1);
    }

    @Test
    void rejectsDevicesAndOversizedFiles() throws IOException {
        Files.createSymbolicLink(folder.resolve("zero"), Path.of("/dev/zero"));
        Files.writeString(folder.resolve("long"), "x".repeat(2 << 20));

        assertThat(complaint(posting("${file:zero}"))).contains("must be a regular file");
        assertThat(complaint(posting("${file:long}"))).contains("at most 1 MiB");
    }

    @Test
    void validationHasNoSideEffects() throws Exception {
        SubscriptionsFile own = file(posting("t"));

        own.check(posting("${env:PASSWORD}"));

        assertThat(own.read().confidential().masked(PASSWORD)).isEqualTo(PASSWORD);
    }
}
