package io.pgbaton.cli.enrol;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeEnrolment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Enrolls this host with a token from `pgbaton security join`. Writes a complete credentials directory, owned by
/// the user that runs PostgreSQL.
public record HostEnrolment(JoinToken token, Optional<EnrolledNode> node, CredentialsFolder folder) {

    /// Enrolls the host, or fails with the failover service's error message.
    ///
    /// @param hosts the names and addresses that clients use to reach this host
    public void run(List<String> hosts) {
        boolean made = createFolder();
        List<String> all = Stream.concat(hosts.stream(), CertificateHosts.LOCAL.stream())
                .distinct()
                .toList();
        if (new NodeEnrolment(token).join(node.flatMap(EnrolledNode::place), all, folder)
                instanceof NodeEnrolment.NotEnrolled(String why, boolean away)) {
            if (made) {
                removeEmptyFolder();
            }
            throw new CommandFailed(away ? ExitCode.CONNECTION : ExitCode.BAD_CONFIG, "enrollment failed: " + why);
        }
    }

    private void removeEmptyFolder() {
        try {
            Files.delete(folder.path());
        } catch (IOException _) {
            // The directory is not empty, or has already been removed.
        }
    }

    /// Creates the directory and assigns it to the owner of the data directory, because the agent runs as that
    /// user. Returns false if it already existed.
    private boolean createFolder() {
        Path path = folder.path();
        try {
            boolean made = !Files.isDirectory(path);
            PrivateFile.createFolder(path);
            Optional<Path> data = node.flatMap(EnrolledNode::dataDirectory).filter(Files::isDirectory);
            if (made && data.isPresent()) {
                PrivateFile.giveToOwnerOf(data.get(), path);
            }
            return made;
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot create " + path + " (" + e + "): run as root, or choose another directory with --output");
        }
    }
}
