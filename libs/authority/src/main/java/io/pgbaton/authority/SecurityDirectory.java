package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The directory that `pgbaton security init` creates: the CA, and a credentials directory for each component.
/// Credentials for other hosts are copied there; the rest are used in place.
public record SecurityDirectory(Path path) {

    /// Makes the path absolute, because it is written to configuration files.
    public SecurityDirectory {
        path = path.toAbsolutePath();
    }

    public CaDirectory authority() {
        return new CaDirectory(path.resolve("authority"));
    }

    public CredentialsDirectory component(Identity identity) {
        return new CredentialsDirectory(path.resolve(
                switch (identity) {
                    case Identity.Node node -> "node-" + node.cluster() + "-" + node.node();
                    case Identity.Service service -> service.kind().word() + "-" + service.name();
                    case Identity.Server server -> server.name();
                    case Identity.Person person -> "person-" + person.name();
                }));
    }

    /// The initial administrator token.
    public Path adminToken() {
        return path.resolve("admin.token");
    }

    /// Returns the credentials directories inside this one, or this directory if it is one itself.
    public List<CredentialsDirectory> components() {
        if (Files.exists(new CredentialsDirectory(path).certificate())) {
            return List.of(new CredentialsDirectory(path));
        }
        try (Stream<Path> directories = Files.list(path)) {
            return directories
                    .map(CredentialsDirectory::new)
                    .filter(component -> Files.exists(component.certificate()))
                    .sorted((one, other) -> one.path().compareTo(other.path()))
                    .toList();
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + path
                    + ": run `pgbaton security init` to create it, or specify its location with --folder");
        }
    }

    /// Returns the identity that owns a credentials directory.
    public static Optional<Identity> identityOf(CredentialsDirectory component) {
        return Identity.of(PemFile.certificate(component.certificate()));
    }

    /// Updates the trust material of local components immediately. Remote components fetch it within minutes.
    public void refreshComponents() {
        for (CredentialsDirectory component : components()) {
            identityOf(component).ifPresent(identity -> CredentialsWriter.refresh(authority(), identity, component));
        }
    }
}
