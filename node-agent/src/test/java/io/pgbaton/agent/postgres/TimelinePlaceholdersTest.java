package io.pgbaton.agent.postgres;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelinePlaceholdersTest {

    private static final String HISTORY = "1\t0/3000000\tno recovery target specified\n";
    private static final Timeline SECOND = new Timeline(2);
    private static final Timeline THIRD = new Timeline(3);

    @Test
    void placeholderHasNoParentTimeline(@TempDir Path data) throws IOException {
        in(data).add(SECOND);

        assertThat(new DataDirectory(data).highestTimeline()).contains(SECOND);
        assertThat(new DataDirectory(data).history(SECOND).ends()).isEmpty();
    }

    @Test
    void removesOnlyPlaceholdersAboveLastRealTimeline(@TempDir Path data) throws IOException {
        TimelinePlaceholders placeholders = in(data);
        placeholders.add(SECOND);
        Files.writeString(placeholders.fileOf(THIRD), HISTORY);
        placeholders.add(new Timeline(4));
        placeholders.add(new Timeline(5));

        placeholders.removeUnused();

        assertThat(data.resolve("pg_wal").toFile().list())
                .containsExactlyInAnyOrder("00000002.history", "00000003.history");
    }

    @Test
    void neverReplacesRealHistoryFile(@TempDir Path data) throws IOException {
        TimelinePlaceholders placeholders = in(data);
        placeholders.add(SECOND);
        Files.writeString(placeholders.fileOf(THIRD), HISTORY);

        placeholders.replace(SECOND, "archived".getBytes(US_ASCII));
        placeholders.replace(THIRD, "archived".getBytes(US_ASCII));

        assertThat(placeholders.fileOf(SECOND)).hasContent("archived");
        assertThat(placeholders.fileOf(THIRD)).hasContent(HISTORY);
    }

    private static TimelinePlaceholders in(Path data) throws IOException {
        Files.createDirectories(data.resolve("pg_wal"));
        return new TimelinePlaceholders(new DataDirectory(data));
    }
}
