package io.pgbaton.authority;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Records which identity first obtained a certificate for each host name or address. Without this check, a node
/// could impersonate the failover service or another node. A line looks like `db1.example.org
/// pgbaton://prod/node/orders/1`.
public record KnownHosts(Path file) {

    void add(Identity identity, List<String> hosts) throws IOException {
        addLines(hosts.stream()
                .filter(host -> !CertificateHosts.LOCAL.contains(host))
                .map(host -> CertificateHosts.canonical(host) + " " + identity.uri()));
    }

    void addLines(Stream<String> lines) throws IOException {
        Set<String> known = new HashSet<>(lines());
        String added = lines.filter(known::add).map(line -> line + "\n").collect(Collectors.joining());
        if (!added.isEmpty()) {
            PrivateFile.appendLines(file, added);
        }
    }

    /// Returns the owner of `host` if it belongs to an identity other than `identity`.
    public Optional<String> otherOwner(String host, Identity identity) throws IOException {
        List<String> owners = CertificateHosts.LOCAL.contains(host)
                ? List.of()
                : lines().stream()
                        .map(line -> line.split(" ", 2))
                        .filter(line -> line.length == 2
                                && CertificateHosts.canonical(line[0]).equals(CertificateHosts.canonical(host)))
                        .map(line -> line[1])
                        .toList();
        return owners.contains(identity.uri())
                ? Optional.empty()
                : owners.stream().findFirst();
    }

    /// Whether a service of this kind has been issued a certificate for `host`.
    public boolean belongsToService(String host, Identity.Kind kind) throws IOException {
        String canonical = CertificateHosts.canonical(host);
        return lines().stream()
                .map(line -> line.split(" ", 2))
                .anyMatch(line -> line.length == 2
                        && CertificateHosts.canonical(line[0]).equals(canonical)
                        && Identity.parse(line[1]).orElse(null) instanceof Identity.Service service
                        && service.kind() == kind);
    }

    Stream<NodeId> nodesOf(ClusterId cluster) throws IOException {
        return lines().stream()
                .flatMap(line -> Identity.parse(line.substring(line.indexOf(' ') + 1)).stream())
                .flatMap(identity ->
                        identity instanceof Identity.Node node && node.cluster().equals(cluster)
                                ? Stream.of(node.node())
                                : Stream.empty());
    }

    private List<String> lines() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
