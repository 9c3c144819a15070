package io.pgbaton.agent.report;

import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the guard's actions as events. The guard has no Kafka client, so it appends lines to `facts` in the
/// state directory. This class renames that file, emits its lines, and deletes it once Kafka has acknowledged them.
/// After a crash, the lines are emitted again with the same event IDs.
public final class GuardJournal {

    private static final Logger LOG = LoggerFactory.getLogger(GuardJournal.class);
    /// The time (boot ID and milliseconds), the term or 0, and a message.
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,18}) (.+)");

    private final Path journal;
    private final Path publishing;
    private final BooleanSupplier allSent;
    private boolean published;

    /// An action of the guard. `when` is unique. `term` is the fenced term, or 0 if none.
    public record Entry(String when, long term, String message) {

        /// Returns the host's boot ID.
        public String boot() {
            return when.substring(0, Math.max(0, when.indexOf(':')));
        }
    }

    /// `allSent` returns true when no event is waiting for Kafka.
    public GuardJournal(Path stateDirectory, BooleanSupplier allSent) {
        this.journal = stateDirectory.resolve("facts");
        this.publishing = stateDirectory.resolve("facts.telling");
        this.allSent = allSent;
    }

    /// Publishes new entries. This is cheap enough to call on every observation.
    public void publish(Consumer<Entry> publisher) {
        try {
            if (published && allSent.getAsBoolean()) {
                Files.deleteIfExists(publishing);
                published = false;
            }
            if (!published && (Files.exists(publishing) || rotate())) {
                lines().forEach(line -> publish(line, publisher));
                published = true;
            }
        } catch (IOException e) {
            LOG.debug("Failed to publish the guard's journal, will retry: {}", e.toString());
        }
    }

    private boolean rotate() throws IOException {
        try {
            AtomicFiles.move(journal, publishing);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(publishing);
    }

    private static void publish(String line, Consumer<Entry> publisher) {
        Matcher matcher = LINE.matcher(line);
        // A line that does not match was truncated by a full disk.
        if (matcher.matches()) {
            publisher.accept(
                    new Entry(matcher.group(1), Long.parseLong(matcher.group(2)), "The guard " + matcher.group(3)));
        }
    }
}
