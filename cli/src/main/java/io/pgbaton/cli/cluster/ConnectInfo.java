package io.pgbaton.cli.cluster;

import io.pgbaton.cli.member.ConninfoParser;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.NodeProfile;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The ways in which clients reach a cluster. `haproxy` has the lines of a configuration file.
public record ConnectInfo(String libpq, String jdbc, List<String> haproxy, Consul consul) {

    private static final List<String> ROLES = List.of("primary", "replica");
    private static final Pattern AGENT = Pattern.compile("(https?)://([\\w.-]+|\\[[\\da-fA-F:.]+])(?::(\\d{1,5}))?/?");

    public record Consul(List<Service> services) {}

    public record Service(String id, String name, List<String> tags, String address, int port, HttpCheck check) {}

    public record HttpCheck(String http, String interval, String timeout) {}

    private record Server(String name, String host, int port, boolean tls, String agentHost, String agentPort) {

        /// The addresses come from the agents, and must not be able to add lines to a configuration.
        static Server of(ClusterView.Member member) {
            NodeProfile profile = member.profile();
            Map<String, String> conninfo =
                    ConninfoParser.ofPairs(profile.address().conninfo());
            String host = conninfo.getOrDefault("host", conninfo.getOrDefault("hostaddr", ""));
            String port = conninfo.getOrDefault("port", "5432");
            Matcher agent = AGENT.matcher(profile.address().url());
            if (!host.matches("[\\w.:-]+") || !port.matches("\\d{1,5}") || !agent.matches()) {
                throw CommandFailed.badConfig("node " + member.node()
                        + " has no usable address: check conninfo and advertised_url in its agent.conf");
            }
            boolean tls = agent.group(1).equals("https");
            return new Server(
                    profile.name().matches("[\\w.-]+") ? profile.name() : "node-" + member.node(),
                    host,
                    Integer.parseInt(port),
                    tls,
                    agent.group(2),
                    Objects.requireNonNullElse(agent.group(3), tls ? "443" : "80"));
        }

        String endpoint() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }

        Service service(ClusterId cluster, String role) {
            return new Service(
                    cluster + "-" + name + "-" + role,
                    cluster.name().replace('_', '-'),
                    role.equals("primary") ? List.of(role, "master") : List.of(role),
                    host,
                    port,
                    new HttpCheck(
                            (tls ? "https://" : "http://") + agentHost + ":" + agentPort + "/" + role, "1s", "2s"));
        }
    }

    static ConnectInfo of(ClusterView view, String database, int listenPort, String caFile) {
        List<Server> servers = view.servers().stream().map(Server::of).toList();
        if (servers.isEmpty()) {
            throw CommandFailed.badConfig("cluster " + view.cluster() + " has no nodes: register its primary first");
        }
        String quoted = database.matches("\\w+")
                ? database
                : "'" + database.replace("\\", "\\\\").replace("'", "\\'") + "'";
        return new ConnectInfo(
                "host=" + joined(servers, Server::host) + " port="
                        + joined(servers, server -> Integer.toString(server.port())) + " dbname=" + quoted
                        + " target_session_attrs=read-write connect_timeout=3",
                "jdbc:postgresql://" + joined(servers, Server::endpoint) + "/"
                        + URLEncoder.encode(database, StandardCharsets.UTF_8)
                        + "?targetServerType=primary&connectTimeout=3",
                haproxy(view.cluster(), servers, listenPort, caFile),
                new Consul(servers.stream()
                        .flatMap(server -> ROLES.stream().map(role -> server.service(view.cluster(), role)))
                        .toList()));
    }

    private static String joined(List<Server> servers, Function<Server, String> field) {
        return servers.stream().map(field).collect(Collectors.joining(","));
    }

    /// Only the primary's sessions are closed by a failed check, so that queries on a drained standby can finish.
    private static List<String> haproxy(ClusterId cluster, List<Server> servers, int listenPort, String caFile) {
        List<String> lines = new ArrayList<>();
        for (String role : ROLES) {
            lines.addAll(List.of(
                    "listen " + cluster + "-" + role,
                    "    bind *:" + (listenPort + ROLES.indexOf(role)),
                    "    mode tcp",
                    "    maxconn 1000",
                    "    balance leastconn",
                    "    timeout connect 3s",
                    "    timeout check 3s",
                    "    timeout client 24h",
                    "    timeout server 24h",
                    "    option tcpka",
                    "    option httpchk GET /" + role,
                    "    default-server inter 1s fall 3 rise 1"
                            + (role.equals("primary") ? " on-marked-down shutdown-sessions" : "")));
            servers.forEach(server -> lines.add("    server " + server.name() + " " + server.endpoint() + " check addr "
                    + server.agentHost() + " port " + server.agentPort()
                    + (server.tls() ? " check-ssl verify required ca-file " + caFile : "")));
        }
        return lines;
    }
}
