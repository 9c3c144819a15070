package io.pgbaton.cli.security;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/// File operations on the CA directory and its subdirectories.
final class CaFiles {

    /// Each service runs as a dedicated user, such as `pgbaton-monitor`, as specified in its systemd unit.
    private static final String SERVICE_USER_PREFIX = "pgbaton-";

    private CaFiles() {}

    /// Creates the CA directory. If root owns it, services can traverse it to reach their own subdirectory, but
    /// cannot list it.
    static void create(Path directory) {
        createIfAbsent(directory, () -> {
            PrivateFile.createDirectory(directory);
            if (isOwnedByRoot(directory)) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
            }
        });
    }

    /// Creates a subdirectory owned by the service that renews the credentials in it.
    static void createFor(Identity.Kind service, Path directory) {
        createIfAbsent(directory, () -> {
            PrivateFile.createDirectory(directory);
            if (isOwnedByRoot(directory)) {
                Files.setOwner(
                        directory,
                        directory
                                .getFileSystem()
                                .getUserPrincipalLookupService()
                                .lookupPrincipalByName(SERVICE_USER_PREFIX + service.word()));
            }
        });
    }

    private interface IoAction {
        void run() throws IOException;
    }

    /// An existing directory keeps its owner.
    private static void createIfAbsent(Path directory, IoAction action) {
        if (Files.isDirectory(directory)) {
            return;
        }
        try {
            action.run();
        } catch (UserPrincipalNotFoundException _) {
            // The service runs on another host, so root remains the owner.
        } catch (IOException e) {
            throw new CredentialsException("cannot create " + directory + ": " + e.getMessage());
        }
    }

    private static boolean isOwnedByRoot(Path directory) throws IOException {
        return Files.getOwner(directory).getName().equals("root");
    }

    static void write(Path file, String text) {
        try {
            PemFile.write(file, text);
        } catch (IOException e) {
            throw new CredentialsException("cannot write " + file + ": " + e.getMessage());
        }
    }

    static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new CredentialsException("cannot remove " + file + ": " + e.getMessage());
        }
    }

    static void writeSecret(Path file, String text) {
        try {
            PrivateFile.write(file, text);
        } catch (IOException e) {
            throw new CredentialsException("cannot write " + file + ": " + e.getMessage());
        }
    }
}
