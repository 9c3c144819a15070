package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Keeps the end of every earlier timeline available to standbys (rule A3).
///
/// A WAL sender reads the end of a timeline from the first segment of the next one. With archiving, a promotion renames
/// the last segment of its old timeline to `NAME.partial`. If that is also the first one, the sender cannot find it.
public record PartialSegments(DataDirectory directory) {

    /// PostgreSQL deletes files with the prefix `xlogtemp.` after a crash.
    private static final String TEMPORARY = "xlogtemp.pgbaton";

    /// Restores the first segment of each ancestor of `current`, if a promotion has renamed it.
    public void restoreFirstSegments(Timeline current) throws IOException {
        TimelineHistory history = directory.history(current);
        WalFiles files = WalFiles.of(directory, current);
        for (Timeline ancestor : history.ends().keySet()) {
            Optional<Lsn> begin = history.beginOf(ancestor);
            if (begin.isPresent()) {
                restore(files.forTimeline(ancestor).nameAt(begin.get()));
            }
        }
    }

    /// Makes a copy, because PostgreSQL would recycle both names of a hard link as separate segments.
    private void restore(String name) throws IOException {
        Path segment = directory.wal().resolve(name);
        Path partial = directory.wal().resolve(name + ".partial");
        if (Files.exists(partial) && !Files.exists(segment)) {
            // The segment is incomplete, so it must not be archived under this name.
            new ArchiveQueue(directory).skip(name);
            Path temporary = directory.wal().resolve(TEMPORARY);
            DurableFiles.copy(partial, temporary);
            DurableFiles.move(temporary, segment);
        }
    }
}
