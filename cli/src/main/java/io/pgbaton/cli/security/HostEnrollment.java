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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Enrolls this host with a token from `pgbaton security join`. Writes a complete credentials directory, owned by
/// the user that runs PostgreSQL.
public record HostEnrollment(JoinToken token, Optional<EnrolledNode> node, CredentialsDirectory directory) {

    /// Enrolls the host, or fails with the failover service's error message.
    ///
    /// @param hosts the names and addresses that clients use to reach this host
    public void run(List<String> hosts) {
        boolean created = createDirectory();
        List<String> all = Stream.concat(hosts.stream(), CertificateHosts.LOCAL.stream())
                .distinct()
                .toList();
        if (new NodeEnrollment(token).join(node.flatMap(EnrolledNode::place), all, directory)
                instanceof NodeEnrollment.NotEnrolled(String reason, boolean unreachable)) {
            if (created) {
                removeEmptyDirectory();
            }
            throw new CommandFailed(
                    unreachable ? ExitCode.CONNECTION : ExitCode.BAD_CONFIG, "enrollment failed: " + reason);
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
            Optional<Path> data = node.flatMap(EnrolledNode::dataDirectory).filter(Files::isDirectory);
            if (created && data.isPresent()) {
                PrivateFile.copyOwner(data.get(), path);
            }
            return created;
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot create " + path + " (" + e + "): run as root, or choose another directory with --output");
        }
    }
}
