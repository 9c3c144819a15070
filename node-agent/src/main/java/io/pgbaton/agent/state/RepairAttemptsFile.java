package io.pgbaton.agent.state;

import io.pgbaton.agent.decide.RepairAttempts;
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
public final class RepairAttemptsFile {

    private static final int FIELDS = 3;

    private final Path file;

    public RepairAttemptsFile(Path stateDirectory) {
        this.file = stateDirectory.resolve("tried");
    }

    public record Entry(RepairAttempts tried, Optional<LastClone> last) {
        public static final Entry NOTHING = new Entry(RepairAttempts.NOTHING, Optional.empty());
    }

    /// The last clone. `request` is empty if there was no request.
    public record LastClone(Term under, long atMillis, String request) {}

    /// Reads the file. An unreadable file means that nothing was attempted.
    public Entry read() {
        try {
            List<String> lines = Files.readAllLines(file);
            RepairAttempts tried = new RepairAttempts(
                    lines.size() > 1 ? lines.get(1).strip() : "", Integer.parseInt(lines.getFirst()));
            return new Entry(tried, lines.size() > 2 ? last(lines.get(2)) : Optional.empty());
        } catch (NoSuchFileException e) {
            return Entry.NOTHING;
        } catch (IOException | RuntimeException e) {
            return Entry.NOTHING;
        }
    }

    private static Optional<LastClone> last(String line) {
        String[] fields = line.split(" ", FIELDS);
        return fields.length < FIELDS
                ? Optional.empty()
                : Optional.of(new LastClone(new Term(Long.parseLong(fields[0])), Long.parseLong(fields[1]), fields[2]));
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
