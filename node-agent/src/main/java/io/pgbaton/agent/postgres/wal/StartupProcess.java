package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tracks recovery before the server accepts connections, using the title of the startup process. If the title
/// stays at a segment that is not in `pg_wal`, recovery is waiting for it.
public final class StartupProcess {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern TITLE = Pattern.compile("startup +(recovering|waiting for) +([0-9A-F]{24})");
    private static final String SEGMENT_SIZE = "Bytes per WAL segment:";
    private static final int HEX = 16;
    private static final int FIELD_WIDTH = 8;

    private final DataDirectory directory;
    private final PostgresPrograms programs;
    private String last = "";
    private long since = System.nanoTime();

    public StartupProcess(DataDirectory directory, PostgresPrograms programs) {
        this.directory = directory;
        this.programs = programs;
    }

    /// Returns how long recovery has waited for a missing segment, or zero if it is progressing or its state is
    /// unknown.
    public long waitingMillis() {
        String current = awaitedSegment().orElse("");
        if (!current.equals(last) || current.isEmpty()) {
            last = current;
            since = System.nanoTime();
        }
        return (System.nanoTime() - since) / 1_000_000;
    }

    /// Returns the start of the missing segment.
    public Optional<WalAvailability.Position> neededPosition() {
        return awaitedSegment().flatMap(name -> segmentSize().map(size -> startOf(name, size)));
    }

    static WalAvailability.Position startOf(String segment, long size) {
        long high = Long.parseLong(segment.substring(FIELD_WIDTH, 2 * FIELD_WIDTH), HEX);
        long low = Long.parseLong(segment.substring(2 * FIELD_WIDTH), HEX);
        return new WalAvailability.Position(
                new Timeline(Long.parseLong(segment.substring(0, FIELD_WIDTH), HEX)),
                new Lsn((high << 32) + low * size));
    }

    private Optional<String> awaitedSegment() {
        return directory.postmaster().flatMap(postmaster -> ProcessHandle.of(postmaster.pid())).stream()
                .flatMap(ProcessHandle::children)
                .map(StartupProcess::title)
                .map(TITLE::matcher)
                .filter(Matcher::find)
                .filter(title -> title.group(1).startsWith("waiting")
                        || !Files.exists(directory.wal().resolve(title.group(2))))
                .map(title -> title.group(2))
                .findFirst();
    }

    private static String title(ProcessHandle process) {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
            return new String(line, StandardCharsets.UTF_8).replace('\0', ' ');
        } catch (IOException e) {
            return "";
        }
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
