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

    /// Replaces a placeholder with the real history file. Any other file stays as it is.
    public void replace(Timeline timeline, byte[] history) throws IOException {
        if (isPlaceholder(fileOf(timeline))) {
            DurableFiles.replace(fileOf(timeline), history);
        }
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
        Optional<Path> file = directory.highestTimeline().map(this::fileOf);
        return file.isPresent() && isPlaceholder(file.get()) ? file : Optional.empty();
    }

    private static boolean isPlaceholder(Path file) throws IOException {
        return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), CONTENT);
    }

    public Path fileOf(Timeline timeline) {
        return directory.wal().resolve(DataDirectory.historyFile(timeline));
    }
}
