package io.pgbaton.agent.state;

import io.pgbaton.agent.lease.Absence;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Stores this standby's [Absence] in the state directory and in the data directory, so that a node with data that
/// could be promoted keeps it when either is replaced (rule L13).
public final class AbsenceFile {

    private final List<Path> files;
    private final long id = new SecureRandom().nextLong(1, 1L << 53);
    private volatile Optional<Absence> stored;
    private volatile boolean acknowledged;

    /// The name in the data directory includes the node, because a clone copies the file.
    public AbsenceFile(Path stateDirectory, Path dataDirectory, NodeId self) {
        this(List.of(stateDirectory.resolve("absence"), dataDirectory.resolve("pgbaton_absence." + self)));
    }

    AbsenceFile(List<Path> files) {
        this.files = files;
        this.stored =
                files.stream().filter(Files::exists).map(AbsenceFile::read).max(Comparator.comparing(Absence::term));
    }

    Optional<Absence> current() {
        return stored;
    }

    /// Whether the primary can do without this node, which is stopping.
    public boolean isAcknowledged() {
        return acknowledged;
    }

    /// Applies a request that was granted, and returns the notice for the response.
    Optional<Absence.Notice> respond(Grants.Request request, Absence.Query query, boolean stopping) {
        Optional<Absence> next = Absence.after(stored, request, query, stopping, id);
        if (!next.equals(stored)) {
            files.forEach(file -> write(file, next));
            stored = next;
        }
        acknowledged |= stopping && (query.excused() || !query.wanted());
        return next.flatMap(absence -> absence.noticeFor(request, id));
    }

    private static void write(Path file, Optional<Absence> absence) {
        try {
            if (absence.isPresent()) {
                DurableFiles.replace(file, JsonCodec.write(absence.get()));
            } else {
                DurableFiles.delete(file);
            }
        } catch (IOException e) {
            throw new StateFileException("cannot write " + file + ": " + e.getMessage());
        }
    }

    private static Absence read(Path file) {
        try {
            if (JsonCodec.read(Files.readAllBytes(file), Absence.class)
                    instanceof JsonCodec.Known<Absence>(Absence absence)) {
                return absence;
            }
            throw new IOException("the file is corrupt");
        } catch (IOException e) {
            throw new StateFileException("Failed to read " + file + ": " + e.getMessage()
                    + ". Remove it only when the primary is stopped or connected to Kafka.");
        }
    }
}
