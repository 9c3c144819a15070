package io.pgbaton.agent.disk;

import io.pgbaton.agent.remedy.TriedRemedies;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `tried` file in the state directory. It records the repairs attempted since the node last streamed, so that
/// a restarted agent does not repeat them.
///
/// The file has three lines: the number of base backups; the cause of the rewind; and the term, time (epoch
/// milliseconds) and preceding request of the last base backup.
public final class TriedRemediesFile {

    private static final int WORDS = 3;

    private final Path file;

    public TriedRemediesFile(Path stateDirectory) {
        this.file = stateDirectory.resolve("tried");
    }

    public record Entry(TriedRemedies tried, Optional<LastClone> last) {
        public static final Entry NOTHING = new Entry(TriedRemedies.NOTHING, Optional.empty());
    }

    /// The last clone. `request` is empty if there was no request.
    public record LastClone(Term under, long atMillis, String request) {}

    /// Reads the file. An unreadable file means that nothing was attempted.
    public Entry read() {
        try {
            List<String> lines = Files.readAllLines(file);
            TriedRemedies tried =
                    new TriedRemedies(lines.size() > 1 ? lines.get(1).strip() : "", Integer.parseInt(lines.getFirst()));
            return new Entry(tried, lines.size() > 2 ? last(lines.get(2)) : Optional.empty());
        } catch (NoSuchFileException e) {
            return Entry.NOTHING;
        } catch (IOException | RuntimeException e) {
            return Entry.NOTHING;
        }
    }

    private static Optional<LastClone> last(String line) {
        String[] words = line.split(" ", WORDS);
        return words.length < WORDS
                ? Optional.empty()
                : Optional.of(new LastClone(new Term(Long.parseLong(words[0])), Long.parseLong(words[1]), words[2]));
    }

    public void write(Entry entry) throws IOException {
        if (entry.tried().isNothing()) {
            DurableFiles.delete(file);
            return;
        }
        String last = entry.last()
                .map(clone -> clone.under() + " " + clone.atMillis() + " " + clone.request())
                .orElse("");
        DurableFiles.replace(file, entry.tried().clones() + "\n" + entry.tried().rewound() + "\n" + last + "\n");
    }
}
