package io.pgbaton.notifier.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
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
class SubscriptionValidationTest {

    private static final String PASSWORD = "correct-horse";
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PASSWORD", PASSWORD, "ODD", "a${" + PASSWORD + "}", "ADDRESS", "https://x.example/%" + PASSWORD);

    @TempDir
    private Path directory;

    @TempDir
    private Path otherDirectory;

    private SubscriptionsFile file(String yaml) throws IOException {
        return new SubscriptionsFile(
                Files.writeString(directory.resolve("subscriptions.yaml"), yaml), ENVIRONMENT::get);
    }

    private static String posting(String... texts) {
        return Stream.of(texts)
                .map(text -> "{post: 'https://x.example/', text: '" + text + "'}")
                .collect(Collectors.joining(", ", "subscriptions: [{name: a, to: [", "]}]"));
    }

    private String validationError(String yaml) throws IOException {
        try {
            file(posting("t")).check(yaml);
            return "";
        } catch (InvalidSubscriptionsException e) {
            return e.problem();
        }
    }

    @Test
    void errorsNeverContainSecrets() throws IOException {
        Files.writeString(directory.resolve("key"), PASSWORD);

        for (String text : List.of("${${env:PASSWORD}}", "${${file:key}}", "${env:ODD}", "${env:ADDRESS}")) {
            assertThat(validationError(posting(text))).doesNotContain(PASSWORD);
            assertThatThrownBy(file(posting(text))::read)
                    .isInstanceOf(InvalidSubscriptionsException.class)
                    .hasMessageNotContaining(PASSWORD);
        }
    }

    @Test
    void doesNotConfirmGuessedSecret() throws IOException {
        assertThat(validationError(posting("${env:PASSWORD}", PASSWORD)))
                .isEqualTo(validationError(posting("${env:PASSWORD}", "another")));
    }

    @Test
    void opensOutsideFilesOnlyIfAlreadyReferenced() throws Exception {
        Path key = Files.writeString(otherDirectory.resolve("key"), PASSWORD);
        String yaml = posting("${file:" + key + "}");

        assertThat(validationError(yaml)).startsWith("validation cannot open");
        assertThat(validationError(posting("${file:" + directory.relativize(key) + "}")))
                .startsWith("validation cannot open");

        SubscriptionsFile file = file(yaml);
        file.read();
        assertThat(file.check(yaml).routing().subscriptions()).hasSize(1);
    }

    @Test
    void rejectsDevicesAndOversizedFiles() throws IOException {
        Files.createSymbolicLink(directory.resolve("zero"), Path.of("/dev/zero"));
        Files.writeString(directory.resolve("long"), "x".repeat(2 << 20));

        assertThat(validationError(posting("${file:zero}"))).contains("must be a regular file");
        assertThat(validationError(posting("${file:long}"))).contains("at most 1 MiB");
    }

    @Test
    void validationHasNoSideEffects() throws Exception {
        SubscriptionsFile file = file(posting("t"));

        file.check(posting("${env:PASSWORD}"));

        assertThat(file.read().masker().masked(PASSWORD)).isEqualTo(PASSWORD);
    }
}
