package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The addresses of a server and its agent. They come from the agents, and are validated so that they cannot add
/// lines to a configuration.
record RoutedNode(NodeId id, String name, String host, int port, Agent agent) {

    private static final Pattern URL = Pattern.compile("(https?)://([\\w.-]+|\\[[\\da-fA-F:.]+])(?::(\\d{1,5}))?/?");

    record Agent(NodeId node, boolean tls, String host, String port) {

        static Optional<Agent> of(ClusterView.Member member) {
            Matcher url = URL.matcher(member.profile().address().url());
            if (!url.matches()) {
                return Optional.empty();
            }
            boolean tls = url.group(1).equals("https");
            return Optional.of(new Agent(
                    member.node(), tls, url.group(2), Objects.requireNonNullElse(url.group(3), tls ? "443" : "80")));
        }

        String url(String path) {
            return (tls ? "https://" : "http://") + host + ":" + port + path;
        }
    }

    static RoutedNode of(ClusterView.Member member) {
        NodeProfile profile = member.profile();
        Map<String, String> conninfo = profile.address().keywords();
        String host = conninfo.getOrDefault("host", conninfo.getOrDefault("hostaddr", ""));
        String port = conninfo.getOrDefault("port", "5432");
        Optional<Agent> agent = Agent.of(member);
        if (!host.matches("[\\w.:-]+") || !port.matches("\\d{1,5}") || agent.isEmpty()) {
            throw CommandFailed.badConfig("node " + member.node()
                    + " has no usable address: check conninfo and advertised_url in its agent.conf");
        }
        return new RoutedNode(
                member.node(),
                profile.name().matches("[\\w.-]+") ? profile.name() : "node-" + member.node(),
                host,
                Integer.parseInt(port),
                agent.get());
    }

    String endpoint() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
