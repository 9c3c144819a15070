package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures and copies the WAL that a rewind is about to discard (rule R2), so that an operator can inspect it with
/// `pg_waldump`.
public final class DiscardedWal {

    private static final Logger LOG = LoggerFactory.getLogger(DiscardedWal.class);
    private static final int KEPT_REWINDS = 3;
    private static final Duration WALDUMP_IDLE_TIMEOUT = Duration.ofSeconds(60);

    private final PostgresPrograms programs;
    private final DataDirectory directory;
    private final Path archiveDirectory;

    /// Each rewind gets its own subdirectory of `archiveDirectory`.
    public DiscardedWal(PostgresPrograms programs, DataDirectory directory, Path archiveDirectory) {
        this.programs = programs.whileActive(() -> false);
        this.directory = directory;
        this.archiveDirectory = archiveDirectory;
    }

    /// The discarded range. `transactions` is empty if the WAL could not be read, and `kept` if it was not copied.
    public record Discarded(Timeline timeline, Lsn from, Lsn to, Optional<Long> transactions, Optional<Path> kept) {}

    /// Preserves the `bytes` of WAL after `fork` in the history of `timeline`. The server must be down.
    public Discarded preserve(Timeline timeline, Lsn fork, long bytes) throws IOException {
        Lsn end = new Lsn(fork.bytes() + bytes);
        return new Discarded(timeline, fork, end, commits(timeline, fork, end), copySegments(timeline, fork, end));
    }

    /// Counts the committed transactions, which may have been acknowledged to clients.
    private Optional<Long> commits(Timeline timeline, Lsn fork, Lsn end) {
        AtomicLong commits = new AtomicLong();
        PostgresPrograms.Result result = programs.run(
                List.of(
                        "pg_waldump",
                        "--path=" + directory.wal(),
                        "--timeline=" + timeline,
                        "--rmgr=Transaction",
                        "--start=" + fork,
                        "--end=" + end),
                WALDUMP_IDLE_TIMEOUT,
                line -> {
                    if (line.contains("desc: COMMIT")) {
                        commits.incrementAndGet();
                    }
                });
        return result.succeeded() || (result.status() > 0 && commits.get() > 0)
                ? Optional.of(commits.get())
                : Optional.empty();
    }

    private Optional<Path> copySegments(Timeline timeline, Lsn fork, Lsn end) throws IOException {
        List<Path> segments = segments(timeline, fork, end);
        if (segments.isEmpty() || !fits(segments)) {
            return Optional.empty();
        }
        Path target = archiveDirectory.resolve(
                String.format(Locale.ROOT, "%s-%016X-%d", timeline, fork.bytes(), System.currentTimeMillis()));
        Files.createDirectories(target);
        // The originals are destroyed next, so the copies must survive a power failure.
        for (Path segment : segments) {
            DurableFiles.sync(Files.copy(segment, target.resolve(segment.getFileName())));
        }
        DurableFiles.sync(target);
        DurableFiles.sync(archiveDirectory);
        dropOldest();
        return Optional.of(target);
    }

    /// The copy may use half of the free space. The rest is left for the agent's state and for the rewind.
    private boolean fits(List<Path> segments) throws IOException {
        long size = segments.size() * Files.size(segments.getFirst());
        long free =
                Files.getFileStore(Files.createDirectories(archiveDirectory)).getUsableSpace();
        boolean fits = size <= free / 2;
        if (!fits) {
            LOG.warn(
                    "The discarded WAL is not saved: its {} MB exceed half of the {} MB that are free in {}",
                    size >> 20,
                    free >> 20,
                    archiveDirectory);
        }
        return fits;
    }

    /// Returns the segments that overlap the range from `fork` to `end`. A segment in which a timeline ends belongs to
    /// the next one.
    private List<Path> segments(Timeline timeline, Lsn fork, Lsn end) throws IOException {
        WalFiles files = WalFiles.of(directory, timeline);
        TimelineHistory history = directory.history(timeline);
        long size = files.segmentSize();
        return LongStream.rangeClosed(fork.bytes() / size, end.bytes() / size)
                .map(number -> (number + 1) * size - 1)
                .mapToObj(last ->
                        files.forTimeline(history.timelineAt(new Lsn(last))).segmentOf(last))
                .filter(Files::exists)
                .toList();
    }

    private void dropOldest() throws IOException {
        List<Path> rewinds;
        try (Stream<Path> all = Files.list(archiveDirectory)) {
            rewinds = all.sorted(
                            Comparator.comparingLong(DiscardedWal::createdAt).reversed())
                    .toList();
        }
        for (Path old : rewinds.stream().skip(KEPT_REWINDS).toList()) {
            try (Stream<Path> files = Files.list(old)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(old);
        }
    }

    private static long createdAt(Path rewind) {
        String name = rewind.getFileName().toString();
        return Long.parseLong(name.substring(name.lastIndexOf('-') + 1));
    }
}
