package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.ProcessFiles;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Tracks recovery before the server accepts connections, using the title of the startup process. If the title
/// stays at a segment that is missing or is the last one in `pg_wal`, recovery is waiting for it.
///
/// The timeline in the title is ignored, because recovery tries every timeline of the history.
public final class StartupProcess {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern TITLE =
            Pattern.compile("startup +(recovering|waiting for) +[0-9A-F]{8}([0-9A-F]{16})");
    private static final String SEGMENT_SIZE = "Bytes per WAL segment:";
    private static final int HEX = 16;
    private static final int FIELD_WIDTH = 8;

    private final DataDirectory directory;
    private final PostgresPrograms programs;
    private String last = "";
    private long sampledAt = System.nanoTime();
    private long waitedNanos;

    /// `segment` is a file name without the timeline.
    private record Title(long pid, boolean waiting, String segment) {}

    public StartupProcess(DataDirectory directory, PostgresPrograms programs) {
        this.directory = directory;
        this.programs = programs;
    }

    /// Returns how long recovery has waited for a missing segment, or zero if it is progressing or its state is
    /// unknown.
    public long waitingMillis() {
        Optional<Title> title = title();
        String current = title.map(found -> found.pid() + " " + found.segment()).orElse("");
        long now = System.nanoTime();
        if (!current.equals(last)) {
            last = current;
            waitedNanos = 0;
        } else if (title.filter(this::isWaiting).isPresent()) {
            waitedNanos += now - sampledAt;
        }
        sampledAt = now;
        return waitedNanos / 1_000_000;
    }

    /// Returns the start of the segment that recovery was last seen waiting for, unless it has moved on.
    public Optional<Lsn> neededPosition() {
        return title().map(Title::segment)
                .filter(last::endsWith)
                .flatMap(name -> segmentSize().map(size -> startOf(name, size)));
    }

    private static Lsn startOf(String segment, long size) {
        long high = Long.parseLong(segment.substring(0, FIELD_WIDTH), HEX);
        return new Lsn((high << 32) + Long.parseLong(segment.substring(FIELD_WIDTH), HEX) * size);
    }

    /// A process that is running or reading from disk is busy with the segment, however long that takes.
    private boolean isWaiting(Title title) {
        return title.waiting()
                || (ProcessFiles.read(title.pid(), "status").contains("(sleeping)")
                        && !continuesAfter(title.segment()));
    }

    /// A file with the right name may be a recycled segment with old content.
    private boolean continuesAfter(String segment) {
        try {
            TimelineHistory history =
                    directory.history(directory.highestTimeline().orElse(new Timeline(1)));
            WalFiles files = WalFiles.of(directory, history.current());
            long size = files.segmentSize();
            long start = startOf(segment, size).bytes();
            return AbandonedWal.isWritten(
                            files.forTimeline(history.timelineAt(new Lsn(start + size - 1))), new Lsn(start))
                    && AbandonedWal.isWritten(
                            files.forTimeline(history.timelineAt(new Lsn(start + 2 * size - 1))),
                            new Lsn(start + size));
        } catch (IOException e) {
            return !directory.hasNoWal();
        }
    }

    private Optional<Title> title() {
        return ProcessFiles.serverProcesses(directory)
                .flatMap(child -> TITLE.matcher(ProcessFiles.read(child.pid(), "cmdline"))
                        .results()
                        .map(title -> new Title(child.pid(), title.group(1).startsWith("waiting"), title.group(2))))
                .findFirst();
    }

    private Optional<Long> segmentSize() {
        return programs.run(List.of("pg_controldata", "-D", directory.path().toString()), COMMAND_TIMEOUT)
                .output()
                .lines()
                .filter(line -> line.startsWith(SEGMENT_SIZE))
                .map(line -> Long.valueOf(line.substring(SEGMENT_SIZE.length()).strip()))
                .findFirst();
    }
}
