package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The WAL segments from before a fork, which both servers have in common. `pg_rewind` and the recovery after it
/// need them from the last common checkpoint onward, but either server may have recycled some.
///
/// `pg_rewind` deletes the segments that the source lacks. They are kept open meanwhile, which needs no disk space
/// and, unlike a hard link, no second directory on the same file system.
public final class CommonSegments implements AutoCloseable {
    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");
    private static final Pattern REDO = Pattern.compile("START WAL LOCATION: (\\S+)");
    private static final Pattern OPEN_FILES = Pattern.compile("Max open files +([0-9]+)");
    private static final int CHUNK_BYTES = 256 * 1024;

    private final DataDirectory directory;
    private final WalFiles files;
    private final Lsn fork;
    private final Map<String, FileChannel> held = new TreeMap<>();

    public CommonSegments(DataDirectory directory, Timeline timeline, Lsn fork) throws IOException {
        this.directory = directory;
        this.files = WalFiles.of(directory, timeline);
        this.fork = fork;
    }

    /// Opens the local segments, newest first, with at most half of the agent's file descriptors.
    public void hold() throws IOException {
        Matcher limit = OPEN_FILES.matcher(Files.readString(Path.of("/proc/self/limits")));
        List<String> names;
        try (Stream<Path> all = Files.list(directory.wal())) {
            names = all.map(file -> file.getFileName().toString())
                    .filter(this::isCommon)
                    .sorted(Comparator.reverseOrder())
                    .limit(limit.find() ? Long.parseLong(limit.group(1)) / 2 : Long.MAX_VALUE)
                    .toList();
        }
        for (String name : names) {
            if (!held.containsKey(name)) {
                held.put(name, FileChannel.open(directory.wal().resolve(name)));
            }
        }
    }

    private boolean isCommon(String name) {
        return SEGMENT.matcher(name).matches() && files.startOf(name).bytes() + files.segmentSize() <= fork.bytes();
    }

    /// Puts back the segments that `pg_rewind` has deleted although recovery needs them.
    public void restore() throws IOException {
        Matcher redo = REDO.matcher(Files.readString(directory.path().resolve("backup_label")));
        long from = redo.find() ? Lsn.parse(redo.group(1)).bytes() : 0;
        for (Map.Entry<String, FileChannel> segment : held.entrySet()) {
            String name = segment.getKey();
            try (FileChannel content = segment.getValue()) {
                if (files.startOf(name).bytes() + files.segmentSize() > from && isMissing(name)) {
                    Files.copy(Channels.newInputStream(content), temporary(), StandardCopyOption.REPLACE_EXISTING);
                    install(name);
                }
            }
        }
    }

    /// Copies the segments that only `source` has, with the privileges that `pg_rewind` needs.
    public void fetch(Connection source) throws SQLException, IOException {
        try (PreparedStatement read = source.prepareStatement(WalComparison.READ)) {
            for (String name : Jdbc.column(source, "SELECT pg_catalog.pg_ls_dir('pg_wal', true, false) ORDER BY 1")) {
                if (isCommon(name) && isMissing(name)) {
                    try (OutputStream out = Files.newOutputStream(temporary())) {
                        for (long at = 0; at < files.segmentSize(); at += CHUNK_BYTES) {
                            out.write(WalComparison.readRemote(read, name, at, CHUNK_BYTES)
                                    .orElse(new byte[0]));
                        }
                    }
                    install(name);
                }
            }
        }
    }

    private boolean isMissing(String name) {
        return !Files.exists(directory.wal().resolve(name));
    }

    /// PostgreSQL deletes files with this prefix after a crash.
    private Path temporary() {
        return directory.wal().resolve("xlogtemp.0");
    }

    /// Skips a segment that the source recycled during the copy. Marks the others as archived, because one of the
    /// servers has already recycled them.
    private void install(String name) throws IOException {
        if (Files.size(temporary()) != files.segmentSize()) {
            Files.delete(temporary());
            return;
        }
        Files.setPosixFilePermissions(
                temporary(), Files.getPosixFilePermissions(directory.path().resolve("PG_VERSION")));
        DurableFiles.sync(temporary());
        Files.writeString(directory.wal().resolve("archive_status").resolve(name + ".done"), "");
        Files.move(temporary(), directory.wal().resolve(name));
        DurableFiles.sync(directory.wal());
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : held.values()) {
            channel.close();
        }
    }
}
