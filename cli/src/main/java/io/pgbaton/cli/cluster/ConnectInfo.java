package io.pgbaton.cli.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.decision.ClusterView;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The ways in which clients reach a cluster. `haproxy` has the lines of a configuration file.
public record ConnectInfo(String libpq, String jdbc, List<String> haproxy, Consul consul) {

    /// How long the keeper renews the lease without an agent (rule L12).
    private static final Duration KEEPER_LIMIT = Duration.ofSeconds(60);

    public record Consul(List<Service> services) {}

    public record Service(String id, String name, List<String> tags, String address, int port, HttpCheck check) {}

    public record HttpCheck(
            String http,
            String interval,
            String timeout,

            @JsonProperty("failures_before_critical") @Nullable
            Long failuresBeforeCritical) {}

    static ConnectInfo of(ClusterView view, Duration lease, String database, int listenPort, String caFile) {
        List<RoutedNode> servers = view.servers().stream().map(RoutedNode::of).toList();
        if (servers.isEmpty()) {
            throw CommandFailed.badConfig("cluster " + view.cluster() + " has no nodes: register its primary first");
        }
        String quoted = database.matches("\\w+")
                ? database
                : "'" + database.replace("\\", "\\\\").replace("'", "\\'") + "'";
        ConsulServices consul = new ConsulServices(view, lease);
        return new ConnectInfo(
                "host=" + joined(servers, RoutedNode::host) + " port="
                        + joined(servers, server -> Integer.toString(server.port())) + " dbname=" + quoted
                        + " target_session_attrs=read-write connect_timeout=3 keepalives_idle=1 keepalives_interval=1"
                        + " tcp_user_timeout=" + lease.toMillis(),
                "jdbc:postgresql://" + joined(servers, RoutedNode::endpoint) + "/"
                        + URLEncoder.encode(database, StandardCharsets.UTF_8)
                        + "?targetServerType=primary&connectTimeout=2",
                new HaproxyConfig(view.cluster(), servers, lease, listenPort, caFile).lines(),
                new Consul(servers.stream()
                        .flatMap(server -> consul.of(server).stream())
                        .toList()));
    }

    /// Returns how long a primary can keep running while its agent does not respond.
    static Duration agentAbsence(Duration lease) {
        return KEEPER_LIMIT.plus(lease.multipliedBy(2));
    }

    private static String joined(List<RoutedNode> servers, Function<RoutedNode, String> field) {
        return servers.stream().map(field).collect(Collectors.joining(","));
    }
}
