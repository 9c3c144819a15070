package io.pgbaton.agent.clone;

import java.nio.file.Path;

/// The location of a tablespace or WAL directory outside the data directory. If it still holds the old server's
/// files (`occupied`), the new files are staged in a subdirectory and moved up when the clone is complete.
public record TargetDirectory(Path location, boolean occupied) {

    /// Files with this name are created and removed by the agent.
    static final String COPY = "pgbaton-clone";

    public Path stagingDirectory() {
        return occupied ? location.resolve(COPY) : location;
    }
}
