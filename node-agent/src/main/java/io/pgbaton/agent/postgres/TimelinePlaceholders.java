package io.pgbaton.agent.postgres;

import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/// History files that make a promotion skip timeline IDs (rule A2). A placeholder lists no parent timeline, so a
/// running standby never follows it. A server cannot start while a placeholder has the highest ID.
public record TimelinePlaceholders(DataDirectory directory) {

    private static final byte[] CONTENT = "# reserved by pgbaton\n".getBytes(StandardCharsets.US_ASCII);

    public void add(Timeline timeline) throws IOException {
        DurableFiles.replace(fileOf(timeline), CONTENT);
    }

    /// Removes the placeholders that no promotion has passed.
    public void removeUnused() throws IOException {
        Optional<Path> highest = highestPlaceholder();
        while (highest.isPresent()) {
            DurableFiles.delete(highest.get());
            highest = highestPlaceholder();
        }
    }

    private Optional<Path> highestPlaceholder() throws IOException {
        Path file = directory
                .highestTimeline()
                .map(this::fileOf)
                .filter(Files::exists)
                .orElse(null);
        return file != null && Arrays.equals(Files.readAllBytes(file), CONTENT) ? Optional.of(file) : Optional.empty();
    }

    public Path fileOf(Timeline timeline) {
        return directory.wal().resolve(DataDirectory.historyFile(timeline));
    }
}
