package io.pgbaton.agent.clone;

import io.pgbaton.agent.postgres.Postgres.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A way of producing a copy of the data directory.
interface CloneMethod {

    /// Returns the directories that this method fills outside the copy.
    List<Path> externalDirectories() throws SQLException, IOException;

    /// Produces the copy. Succeeds only if it is complete.
    Outcome copyInto(Path copy, Duration timeout) throws IOException;

    /// Returns the extra settings that the server needs until it streams.
    Map<String, String> catchUpSettings();
}
