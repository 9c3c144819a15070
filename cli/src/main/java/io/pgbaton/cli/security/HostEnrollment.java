package io.pgbaton.cli.security;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeEnrollment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.List;
import java.util.Optional;

/// Enrolls this host with a token from `pgbaton security join`. Writes a complete credentials directory, owned by
/// the user that runs PostgreSQL.
public record HostEnrollment(JoinToken token, Optional<EnrolledNode> node, CredentialsDirectory directory) {

    /// Enrolls the host, or fails with the failover service's error message.
    ///
    /// @param hosts the names and addresses that clients use to reach this host
    public void run(List<String> hosts) {
        boolean created = createDirectory();
        try {
            new NodeEnrollment(token)
                    .join(node.flatMap(EnrolledNode::place), CertificateHosts.withLocal(hosts), directory);
        } catch (NodeEnrollment.Failure e) {
            if (created) {
                removeEmptyDirectory();
            }
            throw new CommandFailed(
                    e.isUnreachable() ? ExitCode.CONNECTION : ExitCode.BAD_CONFIG,
                    "enrollment failed: " + e.getMessage());
        }
    }

    private void removeEmptyDirectory() {
        try {
            Files.delete(directory.path());
        } catch (IOException _) {
            // The directory is not empty, or has already been removed.
        }
    }

    /// Creates the directory and assigns it to the owner of the data directory, because the agent runs as that
    /// user. Returns false if it already existed.
    private boolean createDirectory() {
        Path path = directory.path();
        try {
            boolean created = !Files.isDirectory(path);
            PrivateFile.createDirectory(path);
            if (created && node.isPresent()) {
                assignToAgent(path, node.get());
            }
            return created;
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot create " + path + " (" + e + "): run as root, or choose another directory with --output");
        }
    }

    /// Before the data directory exists, the owner of its closest ancestor applies, or else the user of the agent's
    /// unit.
    private static void assignToAgent(Path path, EnrolledNode node) throws IOException {
        Path data = node.dataDirectory().orElse(null);
        while (data != null && !Files.isDirectory(data)) {
            data = data.getParent();
        }
        if (data != null) {
            PrivateFile.copyOwner(data, path);
        }
        if (Files.getOwner(path).getName().equals("root")) {
            try {
                Files.setOwner(
                        path,
                        path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
            } catch (UserPrincipalNotFoundException _) {
                // The agent's error message names the directory whose owner must be changed.
            }
        }
    }
}
