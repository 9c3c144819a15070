package io.pgbaton.notifier.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubscriptionsReloaderTest {

    private static final String VALID = """
            subscriptions:
              - name: ops
                to:
                  - post: https://hooks.example.org/a
                    name: a
                    text: hello
            """;

    @ParameterizedTest
    @ValueSource(strings = {"acknowledge-failovers: *-prod\n", "---\n" + VALID, "---\nnotes: [unfinished\n"})
    void startsWithFileThatOnlyEarlierReleasesAccept(String addition, @TempDir Path directory) throws Exception {
        Path path = Files.writeString(directory.resolve("subscriptions.yaml"), VALID + addition);
        SubscriptionsFile file = new SubscriptionsFile(path, _ -> null);
        assertThatThrownBy(file::read).isInstanceOf(InvalidSubscriptionsException.class);

        SubscriptionsReloader reloader = new SubscriptionsReloader(file);
        reloader.reload();
        assertThat(reloader.current().routing().subscriptions()).hasSize(1);
        assertThat(reloader.errors()).singleElement().asString().contains("Until this is fixed");

        Files.writeString(path, VALID);
        reloader.reload();
        assertThat(reloader.errors()).isEmpty();

        Files.writeString(path, VALID + addition);
        reloader.reload();
        assertThat(reloader.errors()).singleElement().asString().contains("still using the previous ones");
    }
}
