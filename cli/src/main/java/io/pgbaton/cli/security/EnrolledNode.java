package io.pgbaton.cli.security;

import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.NodeEnrollment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings in agent.conf that are needed to enroll a node.
public record EnrolledNode(AgentConf conf) {

    /// Listen addresses that clients cannot connect to.
    private static final List<String> WILDCARD_ADDRESSES = List.of("0.0.0.0", "*", "::", "0:0:0:0:0:0:0:0");

    private Map<String, String> conninfo() {
        return conf.setting("conninfo").map(conf::keywordsOf).orElse(Map.of());
    }

    Optional<NodeEnrollment.ConfiguredNode> place() {
        return conf.cluster()
                .flatMap(cluster -> conf.node().map(node -> new NodeEnrollment.ConfiguredNode(cluster, node)));
    }

    /// Returns the host names and addresses that clients use to reach the node's server and agent.
    public List<String> hosts() {
        Stream<String> urls = Stream.of("http_listen", "peer_listen", "advertised_url", "advertised_peer_url")
                .flatMap(name -> conf.setting(name).stream())
                .map(EnrolledNode::hostOf);
        return Stream.concat(Stream.ofNullable(conninfo().get("host")), urls)
                .filter(host -> !WILDCARD_ADDRESSES.contains(host) && CertificateHosts.isHost(host))
                .distinct()
                .toList();
    }

    /// Extracts the host from `https://db1:8009/`, `db1:8009` or `[::1]:8009`.
    private static String hostOf(String address) {
        return address.replaceFirst("^https?://", "")
                .replaceFirst("/.*$", "")
                .replaceFirst(":\\d+$", "")
                .replaceAll("[\\[\\]]", "");
    }

    /// Returns the roles that other nodes use to connect to this node's server.
    List<String> roles() {
        return Stream.concat(Stream.ofNullable(conninfo().get("user")), conf.setting("replication_user").stream())
                .distinct()
                .toList();
    }

    Optional<Path> dataDirectory() {
        return conf.setting("data_directory").map(Path::of);
    }

    /// Returns the credentials directory, which may not exist yet.
    public Path credentials() {
        return conf.setting("credentials").map(Path::of).orElseGet(() -> defaultCredentialsDirectory(conf.file()));
    }

    /// Returns `credentials` next to `agent.conf`, or `NAME-credentials` next to `NAME.conf`, so that two nodes on
    /// one host do not share a directory.
    public static Path defaultCredentialsDirectory(Path agentConf) {
        return agentConf
                .toAbsolutePath()
                .resolveSibling((agentConf.getFileName() + "-credentials")
                        .replaceFirst("\\.conf-", "-")
                        .replaceFirst("^agent-", ""));
    }
}
