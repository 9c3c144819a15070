package io.pgbaton.cli.security;

import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/// File operations on the CA directory and its subdirectories.
final class FleetFiles {

    /// Each service runs as a dedicated user, such as `pgbaton-monitor`, as specified in its systemd unit.
    private static final String USERS = "pgbaton-";

    private FleetFiles() {}

    /// Creates the CA directory. If root owns it, services can traverse it to reach their own subdirectory, but
    /// cannot list it.
    static void create(Path folder) {
        make(folder, () -> {
            PrivateFile.createFolder(folder);
            if (isRoots(folder)) {
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
            }
        });
    }

    /// Creates a subdirectory owned by the service that renews the credentials in it.
    static void createFor(Identity.Kind service, Path folder) {
        make(folder, () -> {
            PrivateFile.createFolder(folder);
            if (isRoots(folder)) {
                Files.setOwner(
                        folder,
                        folder.getFileSystem()
                                .getUserPrincipalLookupService()
                                .lookupPrincipalByName(USERS + service.word()));
            }
        });
    }

    private interface Making {
        void run() throws IOException;
    }

    /// An existing directory keeps its owner.
    private static void make(Path folder, Making making) {
        if (Files.isDirectory(folder)) {
            return;
        }
        try {
            making.run();
        } catch (UserPrincipalNotFoundException _) {
            // The service runs on another host, so root remains the owner.
        } catch (IOException e) {
            throw new CredentialsProblem("cannot create " + folder + ": " + e.getMessage());
        }
    }

    private static boolean isRoots(Path folder) throws IOException {
        return Files.getOwner(folder).getName().equals("root");
    }

    static void write(Path file, String text) {
        try {
            PemFile.write(file, text);
        } catch (IOException e) {
            throw new CredentialsProblem("cannot write " + file + ": " + e.getMessage());
        }
    }

    static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new CredentialsProblem("cannot remove " + file + ": " + e.getMessage());
        }
    }

    static void writeSecret(Path file, String text) {
        try {
            PrivateFile.write(file, text.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new CredentialsProblem("cannot write " + file + ": " + e.getMessage());
        }
    }
}
