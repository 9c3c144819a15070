package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The archiver's queue: the `.ready` and `.done` files in `pg_wal/archive_status`.
public record ArchiveQueue(DataDirectory directory) {

    private static final String READY = ".ready";
    private static final String DONE = ".done";
    private static final Pattern WAITING_SEGMENT = Pattern.compile("[0-9A-F]{24}(\\.partial)?");
    private static final int TIMELINE_DIGITS = 8;

    /// Returns the oldest WAL that is waiting to be archived. Empty if there is none or the queue is unreadable.
    public Optional<ArchiveBacklog> backlog() {
        try {
            List<String> waiting = waiting();
            Optional<String> oldest = waiting.stream()
                    .filter(WAITING_SEGMENT.asMatchPredicate())
                    .min(Comparator.comparing(name -> name.substring(TIMELINE_DIGITS)));
            if (oldest.isEmpty()) {
                return Optional.empty();
            }
            Timeline history = waiting.stream()
                    .flatMap(name -> DataDirectory.timelineOf(Path.of(name)).stream())
                    .min(Comparator.naturalOrder())
                    .orElse(null);
            return Optional.of(
                    new ArchiveBacklog(WalFiles.of(directory, new Timeline(1)).startOf(oldest.get()), history));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// The names of the segments that were queued, and of those that this server does not have.
    public record Queued(List<String> segments, List<String> missing) {}

    /// Queues the complete segments from `backlog` up to `end`, and the history files that it lacks.
    public Queued add(ArchiveBacklog backlog, TimelineHistory history, Lsn end) throws IOException {
        Queued queued = new Queued(new ArrayList<>(), new ArrayList<>());
        WalFiles files = WalFiles.of(directory, history.current());
        long last = end.bytes() - files.offsetOf(end);
        for (long at = backlog.from().bytes() - files.offsetOf(backlog.from()); at < last; at += files.segmentSize()) {
            // A segment in which a timeline starts is complete only on that timeline.
            Timeline timeline = history.timelineAt(new Lsn(at + files.segmentSize() - 1));
            String name = files.forTimeline(timeline).nameAt(new Lsn(at));
            (add(name) ? queued.segments() : queued.missing()).add(name);
        }
        Timeline oldest = backlog.history();
        for (long id = history.current().value(); oldest != null && id >= oldest.value(); id--) {
            if (history.has(new Timeline(id))) {
                add(DataDirectory.historyFile(new Timeline(id)));
            }
        }
        return queued;
    }

    private boolean add(String name) throws IOException {
        if (!Files.exists(directory.wal().resolve(name))) {
            return false;
        }
        mark(name, READY, DONE);
        return true;
    }

    public boolean isWaiting(String name) {
        return Files.exists(status().resolve(name + READY));
    }

    public boolean isArchived(String name) {
        return Files.exists(status().resolve(name + DONE));
    }

    /// Takes a file out of the queue without archiving it.
    public void skip(String name) throws IOException {
        mark(name, DONE, READY);
    }

    public void clear() throws IOException {
        for (String name : waiting()) {
            skip(name);
        }
    }

    private void mark(String name, String suffix, String previousSuffix) throws IOException {
        Files.write(status().resolve(name + suffix), new byte[0]);
        Files.deleteIfExists(status().resolve(name + previousSuffix));
    }

    private List<String> waiting() throws IOException {
        try (Stream<Path> files = Files.list(status())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(READY))
                    .map(name -> name.substring(0, name.length() - READY.length()))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Path status() {
        return directory.wal().resolve("archive_status");
    }
}
