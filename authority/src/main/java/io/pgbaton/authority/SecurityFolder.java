package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.CredentialsProblem;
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
public record SecurityFolder(Path path) {

    /// Makes the path absolute, because it is written to configuration files.
    public SecurityFolder {
        path = path.toAbsolutePath();
    }

    public AuthorityFolder authority() {
        return new AuthorityFolder(path.resolve("authority"));
    }

    public CredentialsFolder part(Identity identity) {
        return new CredentialsFolder(path.resolve(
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
    public List<CredentialsFolder> parts() {
        if (Files.exists(new CredentialsFolder(path).certificate())) {
            return List.of(new CredentialsFolder(path));
        }
        try (Stream<Path> folders = Files.list(path)) {
            return folders.map(CredentialsFolder::new)
                    .filter(part -> Files.exists(part.certificate()))
                    .sorted((one, other) -> one.path().compareTo(other.path()))
                    .toList();
        } catch (IOException e) {
            throw new CredentialsProblem(
                    "failed to read " + path + ": run `pgbaton security init` to create it, or specify its location with --folder");
        }
    }

    /// Returns the identity that owns a credentials directory.
    public static Optional<Identity> identityOf(CredentialsFolder part) {
        return Identity.of(PemFile.certificates(part.certificate()).getFirst());
    }

    /// Updates the trust material of local components immediately. Remote components fetch it within minutes.
    public void tellParts() {
        for (CredentialsFolder part : parts()) {
            identityOf(part).ifPresent(identity -> NewCredentials.refresh(authority(), identity, part));
        }
    }
}
