package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The archiver's queue: the `.ready` and `.done` files in `pg_wal/archive_status`.
///
/// The state of a handover (rule A1) is stored there too, so that it survives a restart of the agent. PostgreSQL
/// ignores `.deferred` files and the content of `.ready` files, and never recycles a segment that has no `.done`
/// file while it is the primary.
public record ArchiveQueue(DataDirectory directory) {

    private static final String READY = ".ready";
    private static final String DONE = ".done";
    private static final String DEFERRED = ".deferred";
    private static final Pattern WAITING_SEGMENT = Pattern.compile("[0-9A-F]{24}(\\.partial)?");
    private static final int TIMELINE_DIGITS = 8;

    /// How far a file that was taken over from a former primary has come.
    public enum Stage {
        INHERITED,
        /// Queued again after it was deferred.
        RETRIED
    }

    /// Returns the oldest WAL that is waiting to be archived, or empty if there is none.
    public Optional<ArchiveBacklog> backlog() throws IOException {
        List<String> waiting = names(READY, DEFERRED);
        Optional<String> oldest = waiting.stream()
                .filter(WAITING_SEGMENT.asMatchPredicate())
                .min(Comparator.comparing(name -> name.substring(TIMELINE_DIGITS)));
        Timeline history = waiting.stream()
                .flatMap(name -> DataDirectory.timelineOf(Path.of(name)).stream())
                .min(Comparator.naturalOrder())
                .orElse(null);
        if (oldest.isPresent()) {
            return Optional.of(
                    new ArchiveBacklog(WalFiles.of(directory, new Timeline(1)).startOf(oldest.get()), history));
        }
        // History files are archived first, so no segment of this timeline is archived either.
        return history == null
                ? Optional.empty()
                : directory.history(history).beginOf(history).map(begin -> new ArchiveBacklog(begin, history));
    }

    /// Queues the complete segments from `backlog` up to `end`, and the history files that it lacks. Returns
    /// the names of these segments, including those that this server does not have.
    public List<String> add(ArchiveBacklog backlog, TimelineHistory history, Lsn end) throws IOException {
        List<String> segments = new ArrayList<>();
        WalFiles files = WalFiles.of(directory, history.current());
        long last = end.bytes() - files.offsetOf(end);
        for (long at = backlog.from().bytes() - files.offsetOf(backlog.from()); at < last; at += files.segmentSize()) {
            // A segment in which a timeline starts is complete only on that timeline.
            Timeline timeline = history.timelineAt(new Lsn(at + files.segmentSize() - 1));
            String name = files.forTimeline(timeline).nameAt(new Lsn(at));
            segments.add(name);
            add(name, Stage.INHERITED);
        }
        Timeline oldest = backlog.history();
        for (long id = history.current().value(); oldest != null && id >= oldest.value(); id--) {
            if (history.has(new Timeline(id))) {
                add(DataDirectory.historyFile(new Timeline(id)), Stage.INHERITED);
            }
        }
        return segments;
    }

    private void add(String name, Stage stage) throws IOException {
        if (Files.exists(directory.wal().resolve(name))) {
            Files.writeString(status(name, READY), stage.name());
            Files.deleteIfExists(status(name, DONE));
        }
        Files.deleteIfExists(status(name, DEFERRED));
    }

    /// Returns the stage of a waiting file. Empty if it is not waiting, or if PostgreSQL queued it.
    public Optional<Stage> stageOf(String name) throws IOException {
        try {
            String content = Files.readString(status(name, READY));
            return Stream.of(Stage.values())
                    .filter(stage -> stage.name().equals(content))
                    .findFirst()
                    // A checkpoint queues a deferred segment again.
                    .or(() -> Files.exists(status(name, DEFERRED)) ? Optional.of(Stage.INHERITED) : Optional.empty());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /// Returns the number of files that the archiver has yet to process.
    public int size() throws IOException {
        return names(READY).size();
    }

    /// Lets the archiver continue with the next file. The file stays part of the backlog.
    public void defer(String name) throws IOException {
        Files.writeString(status(name, DEFERRED), "");
        Files.deleteIfExists(status(name, READY));
    }

    /// Queues the deferred files again. Returns whether there were any.
    public boolean retryDeferred() throws IOException {
        List<String> deferred = names(DEFERRED);
        for (String name : deferred) {
            if (Files.exists(status(name, DONE))) {
                Files.delete(status(name, DEFERRED));
            } else {
                add(name, Stage.RETRIED);
            }
        }
        return !deferred.isEmpty();
    }

    /// Takes a file out of the queue without archiving it.
    public void skip(String name) throws IOException {
        Files.writeString(status(name, DONE), "");
        Files.deleteIfExists(status(name, READY));
        Files.deleteIfExists(status(name, DEFERRED));
    }

    public void clear() throws IOException {
        for (String name : names(READY, DEFERRED)) {
            skip(name);
        }
    }

    private List<String> names(String... suffixes) throws IOException {
        try (Stream<Path> files = Files.list(statusDirectory())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> Stream.of(suffixes).anyMatch(name::endsWith))
                    .map(name -> name.substring(0, name.lastIndexOf('.')))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Path status(String name, String suffix) {
        return statusDirectory().resolve(name + suffix);
    }

    private Path statusDirectory() {
        return directory.wal().resolve("archive_status");
    }
}
