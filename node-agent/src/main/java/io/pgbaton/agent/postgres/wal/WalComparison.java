package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/// Compares the end of the local WAL with another server's WAL at the same position (rule R4). Two different
/// timelines with the same ID and starting point differ from their first record, which contains the promotion time,
/// and in their commits.
public record WalComparison(Sessions sessions, DataDirectory directory) {

    /// The number of bytes to compare.
    private static final long WINDOW = 64 * 1024;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /// Reads the file as `pg_rewind` does. The result is null if the file does not exist.
    static final String READ = "SELECT pg_catalog.pg_read_binary_file('pg_wal/' || ?, ?, ?, true)";

    private static final String NO_PRIVILEGE = "42501";

    /// Whether `source`, whose history is `theirs`, has the same WAL on `timeline` as the local server, whose WAL
    /// ends at `end`. Empty if either server has removed that WAL or it cannot be read.
    public Optional<Boolean> matches(Conninfo source, TimelineHistory theirs, Timeline timeline, Lsn end)
            throws SQLException, IOException {
        Lsn until = earlier(end, theirs.ends().getOrDefault(timeline, end));
        Lsn begin = theirs.beginOf(timeline).orElse(new Lsn(0));
        if (until.compareTo(begin) <= 0) {
            return Optional.of(true);
        }
        long from = Math.max(begin.bytes(), until.bytes() - WINDOW);
        try (Connection connection = sessions.open(source, TIMEOUT);
                PreparedStatement read = connection.prepareStatement(READ)) {
            return compare(read, theirs, WalFiles.of(directory, timeline), new Window(from, until));
        } catch (SQLException e) {
            if (NO_PRIVILEGE.equals(e.getSQLState())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private record Window(long from, Lsn until) {}

    private static Optional<Boolean> compare(
            PreparedStatement read, TimelineHistory theirs, WalFiles local, Window window)
            throws SQLException, IOException {
        Lsn until = window.until();
        long at = window.from();
        while (at < until.bytes()) {
            Lsn start = new Lsn(at);
            int length = local.leftInSegment(start, until);
            Optional<byte[]> localBytes = local.read(start, length);
            String file =
                    local.forTimeline(timelineOfFile(theirs, start, local)).nameAt(start);
            Optional<byte[]> remoteBytes = readRemote(read, file, local.offsetOf(start), length);
            if (localBytes.isEmpty() || remoteBytes.isEmpty()) {
                return Optional.empty();
            }
            if (!Arrays.equals(localBytes.get(), remoteBytes.get())) {
                return Optional.of(false);
            }
            at += length;
        }
        return Optional.of(true);
    }

    private static Lsn earlier(Lsn one, Lsn two) {
        return one.compareTo(two) <= 0 ? one : two;
    }

    /// The segment in which a timeline ends continues under the ID of the next timeline.
    private static Timeline timelineOfFile(TimelineHistory theirs, Lsn at, WalFiles files) {
        Timeline timeline = files.timeline();
        Lsn end = theirs.ends().get(timeline);
        boolean last = end != null && files.nameAt(end).equals(files.nameAt(at));
        return last
                ? theirs.ends().keySet().stream()
                        .filter(later -> later.compareTo(timeline) > 0)
                        .min(Comparator.naturalOrder())
                        .orElse(theirs.current())
                : timeline;
    }

    static Optional<byte[]> readRemote(PreparedStatement read, String file, long offset, int length)
            throws SQLException {
        read.setString(1, file);
        read.setLong(2, offset);
        read.setLong(3, length);
        try (ResultSet row = read.executeQuery()) {
            row.next();
            return Optional.ofNullable(row.getBytes(1));
        }
    }
}
