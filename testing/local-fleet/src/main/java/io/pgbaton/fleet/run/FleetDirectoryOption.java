package io.pgbaton.fleet.run;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The `--dir` option, which selects the fleet for a command.
public final class FleetDirectoryOption {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "sandbox directory (default: .sandbox in the repository, or a directory in /var/tmp if the"
                    + " servers' OS user cannot access the repository)")
    private Optional<Path> chosen = Optional.empty();

    public FleetDirectory folder() {
        return new FleetDirectory(chosen.map(path -> path.toAbsolutePath().normalize())
                .orElseGet(FleetDirectoryOption::defaultDirectory));
    }

    public Fleet fleet() {
        return Fleet.open(folder());
    }

    private static Path defaultDirectory() {
        Path repository = Installation.repository();
        OsUser servers = OsUser.forServers();
        return servers.canAccess(repository)
                ? repository.resolve(".sandbox")
                : requireTrustedOwner(
                        Path.of("/var/tmp/pgbaton-sandbox-" + Integer.toHexString(repository.hashCode())),
                        servers.name());
    }

    /// Rejects a path that another user created. Any user can create a directory or a link in /var/tmp, and root
    /// changes the owner of its contents to the servers' OS user.
    static Path requireTrustedOwner(Path folder, String servers) {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return folder;
        }
        try {
            String owner = Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).getName();
            if (!Files.isSymbolicLink(folder)
                    && (owner.equals(servers) || owner.equals(System.getProperty("user.name")))) {
                return folder;
            }
            throw new FleetException(folder + " is owned by " + owner + ", who could modify its contents. Remove it.");
        } catch (IOException e) {
            throw new FleetException("Cannot determine the owner of " + folder + ": " + e.getMessage());
        }
    }
}
