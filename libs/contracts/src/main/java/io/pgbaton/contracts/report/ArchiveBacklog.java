package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import org.jspecify.annotations.Nullable;

/// The WAL that a server has not archived yet (rule A1).
///
/// @param from a position in the oldest such segment
/// @param history the oldest timeline whose history file is not archived either, or null
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ArchiveBacklog(Lsn from, @Nullable Timeline history) {}
