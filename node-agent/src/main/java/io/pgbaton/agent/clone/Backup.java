package io.pgbaton.agent.clone;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A backup as described by its tool. `systemId` is empty if the tool does not report it. `bytes` is the
/// approximate restored size.
public record Backup(String label, Optional<SystemId> systemId, End end, long bytes, List<Tablespace> tablespaces) {

    /// The WAL position that a restored server must reach to be consistent.
    public record End(Timeline timeline, Lsn position) {}

    public record Tablespace(String name, Path location) {}

    /// Returns the locations of the tablespaces after applying `mapping`.
    public List<Path> tablespaceLocations(Map<Path, Path> mapping) {
        return tablespaces.stream()
                .map(tablespace -> mapping.getOrDefault(tablespace.location(), tablespace.location()))
                .toList();
    }
}
