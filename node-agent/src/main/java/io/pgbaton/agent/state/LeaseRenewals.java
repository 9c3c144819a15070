package io.pgbaton.agent.state;

import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The latest lease record of each process that renews the lease (rule L12). They are kept in the memory-backed
/// directory that the guard names in the file `runtime`, so that a frozen or slow file system delays no renewal.
/// Without that directory, they are in the state directory.
public final class LeaseRenewals {

    private final Path state;

    public enum Renewer {
        AGENT,
        KEEPER,
        /// The new agent of a reload.
        SUCCESSOR
    }

    public LeaseRenewals(Path stateDirectory) {
        this.state = stateDirectory;
    }

    /// Returns `lease` with the latest deadlines of `renewers`.
    public LeaseRecord extend(LeaseRecord lease, Renewer... renewers) {
        Path directory = directory();
        return Stream.of(renewers)
                .flatMap(renewer -> read(file(directory, renewer)).stream())
                .reduce(lease, LeaseRecord::merged);
    }

    /// Returns whether the record was written.
    public boolean write(Renewer renewer, LeaseRecord lease) {
        try {
            AtomicFiles.replace(file(directory(), renewer), lease.format());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Shows the guard that this keeper works, so that it can stop the previous one.
    public void announceKeeper() {
        try {
            AtomicFiles.replace(
                    directory().resolve("keeper.pid"), ProcessHandle.current().pid() + "\n");
        } catch (IOException _) {
            // The previous keeper runs until the lease ends or the guard is reloaded.
        }
    }

    /// Returns the lease file with the agent's own renewals.
    public Optional<LeaseRecord> ofAgent() {
        return read(state.resolve("lease")).map(lease -> extend(lease, Renewer.AGENT));
    }

    private static Path file(Path directory, Renewer renewer) {
        return directory.resolve("lease." + renewer.name().toLowerCase(Locale.ROOT));
    }

    private static Optional<LeaseRecord> read(Path file) {
        try {
            return LeaseRecord.parse(Files.readString(file));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Any user can create a directory of that name once the guard's has been removed.
    private Path directory() {
        Path pointer = state.resolve("runtime");
        try {
            Path named = Path.of(Files.readString(pointer).strip());
            return named.isAbsolute() && owner(named).equals(owner(pointer)) ? named : state;
        } catch (IOException | IllegalArgumentException _) {
            return state;
        }
    }

    private static Object owner(Path path) throws IOException {
        return Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    }
}
