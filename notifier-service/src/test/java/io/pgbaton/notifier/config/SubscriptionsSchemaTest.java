package io.pgbaton.notifier.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Run with `-Dpgbaton.docs.write=true` to regenerate the schema.
class SubscriptionsSchemaTest {

    private static final Path FILE = Path.of("..", "docs", "json", "subscriptions-file.json");

    @Test
    void publishedSchemaMatchesKeyDefinitions() throws IOException {
        if (Boolean.getBoolean("pgbaton.docs.write")) {
            Files.writeString(FILE, SubscriptionsSchema.text());
        }

        assertThat(Files.readString(FILE)).isEqualTo(SubscriptionsSchema.text());
    }
}
