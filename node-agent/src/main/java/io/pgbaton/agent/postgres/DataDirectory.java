package io.pgbaton.agent.postgres;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of one PostgreSQL data directory that the agent reads and writes.
public record DataDirectory(Path path) {

    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");
    private static final Pattern HISTORY = Pattern.compile("(?!0{8})([0-9A-F]{8})\\.history");

    /// Whether the directory is missing or empty, so that a base backup can fill it.
    public boolean isEmpty() {
        if (!Files.exists(path)) {
            return true;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isEmpty();
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    public boolean hasServer() {
        return Files.isRegularFile(path.resolve("PG_VERSION"));
    }

    /// Returns the major version in `PG_VERSION`, if there is one.
    public Optional<Integer> majorVersion() {
        try {
            return Optional.of(
                    Integer.valueOf(Files.readString(path.resolve("PG_VERSION")).strip()));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    public PostgresVersion version() {
        return new PostgresVersion(majorVersion().orElse(0));
    }

    public Optional<ControlFile> control() {
        return ControlFile.read(path);
    }

    /// Creates `standby.signal` if it is missing, so that any start is a standby start (rule L5).
    public void ensureStandbySignal() throws IOException {
        Path signal = path.resolve("standby.signal");
        if (!Files.exists(signal, LinkOption.NOFOLLOW_LINKS)) {
            DurableFiles.replace(signal, "");
        }
    }

    <T> T withoutStandbySignal(Supplier<T> work) throws IOException {
        Files.deleteIfExists(path.resolve("standby.signal"));
        try {
            return work.get();
        } finally {
            ensureStandbySignal();
        }
    }

    /// The content of `postmaster.pid`.
    ///
    /// @param port 0 until it is known
    /// @param socketDirectory empty if there is none
    /// @param address the first listen address, or empty
    /// @param status `starting`, `ready`, `standby` or `stopping`
    public record Postmaster(long pid, int port, String socketDirectory, String address, String status) {}

    public Optional<Postmaster> postmaster() {
        try {
            List<String> lines = Files.readAllLines(path.resolve("postmaster.pid"));
            String port = line(lines, 3, "0");
            return Optional.of(new Postmaster(
                    Long.parseLong(lines.getFirst().strip()),
                    Integer.parseInt(port),
                    line(lines, 4, ""),
                    line(lines, 5, ""),
                    line(lines, 7, "starting")));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static String line(List<String> lines, int index, String defaultValue) {
        String line = lines.size() > index ? lines.get(index).strip() : "";
        return line.isEmpty() ? defaultValue : line;
    }

    public AutoConf autoConf() {
        return new AutoConf(path.resolve("postgresql.auto.conf"));
    }

    /// Whether `pg_wal` has no segments, so that neither a start nor a rewind can succeed. False if `pg_wal` is a
    /// symbolic link, because an unmounted file system would look the same.
    public boolean hasNoWal() {
        if (!hasServer() || !Files.isDirectory(wal(), LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (Stream<Path> files = Files.list(wal())) {
            return files.noneMatch(
                    file -> SEGMENT.matcher(file.getFileName().toString()).matches());
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    /// Whether `pg_control` is missing or empty. False during a restore, which writes that file last, and after
    /// `pg_upgrade --link`, which renames it.
    public boolean hasNoControlFile() {
        Path control = path.resolve("global/pg_control");
        return Files.isDirectory(path.resolve("global"))
                && (Files.notExists(control)
                        || (Files.isReadable(control) && control.toFile().length() == 0))
                && Stream.of("backup_label", "backup.manifest", "global/pg_control.old")
                        .allMatch(name -> Files.notExists(path.resolve(name)));
    }

    /// Returns the highest timeline in the history files and the control file, which a starting server follows.
    /// Empty if neither can be read.
    public Optional<Timeline> highestTimeline() {
        Optional<Timeline> fromControlFile = control().map(ControlFile::timeline);
        try (Stream<Path> files = Files.list(wal())) {
            return Stream.concat(fromControlFile.stream(), files.flatMap(file -> timelineOf(file).stream()))
                    .max(Comparator.naturalOrder());
        } catch (IOException | UncheckedIOException e) {
            return fromControlFile;
        }
    }

    /// Like [#highestTimeline], but empty for a base backup that was never started, whose control file describes
    /// another server.
    public Optional<Timeline> lastLocalTimeline() {
        return isUnstartedBackup() ? Optional.empty() : highestTimeline();
    }

    /// Whether the files come from a base backup or a rewind, and no server has been started on them.
    public boolean isUnstartedBackup() {
        return Files.exists(path.resolve("backup_label"));
    }

    /// Reads the history of `timeline`. Without a history file, the result has no ancestors.
    public TimelineHistory history(Timeline timeline) throws IOException {
        try {
            return TimelineHistory.parse(timeline, Files.readString(wal().resolve(historyFile(timeline))));
        } catch (NoSuchFileException e) {
            return TimelineHistory.parse(timeline, "");
        }
    }

    /// Returns the number of segments waiting for `archive_command`, if it can be determined.
    public Optional<Long> archiveReady() {
        try (Stream<Path> files = Files.list(wal().resolve("archive_status"))) {
            return Optional.of(
                    files.filter(file -> file.getFileName().toString().endsWith(".ready"))
                            .count());
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /// Returns the free bytes on the file system of `pg_wal`, or `Long.MAX_VALUE` if unknown.
    public long walBytesFree() {
        try {
            return Files.getFileStore(wal()).getUsableSpace();
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }

    /// Returns the file systems of the data directory, `pg_wal` and the agent's `state`, or none on error.
    public List<ServerVitals.Volume> volumes(Path state) {
        try {
            Map<FileStore, ServerVitals.Volume> volumes = new LinkedHashMap<>();
            for (Map.Entry<String, Path> each :
                    List.of(Map.entry("data", path), Map.entry("pg_wal", wal()), Map.entry("state", state))) {
                FileStore store = Files.getFileStore(each.getValue());
                volumes.putIfAbsent(
                        store, new ServerVitals.Volume(each.getKey(), store.getUsableSpace(), store.getTotalSpace()));
            }
            return List.copyOf(volumes.values());
        } catch (IOException e) {
            return List.of();
        }
    }

    /// Returns the timeline of a history file, or empty for any other file.
    public static Optional<Timeline> timelineOf(Path file) {
        Matcher name = HISTORY.matcher(file.getFileName().toString());
        return name.matches() ? Optional.of(new Timeline(Long.parseLong(name.group(1), 16))) : Optional.empty();
    }

    public static String historyFile(Timeline timeline) {
        return String.format("%08X.history", timeline.value());
    }

    public Path wal() {
        return path.resolve("pg_wal");
    }
}
