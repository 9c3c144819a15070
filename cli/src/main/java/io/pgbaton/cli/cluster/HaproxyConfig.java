package io.pgbaton.cli.cluster;

import io.pgbaton.contracts.id.ClusterId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The HAProxy configuration of one cluster. It separates two questions, because an agent can be unavailable while
/// its server is healthy. The agent's last response decides where new sessions go. Only a PostgreSQL port that has
/// been unreachable for the length of the lease closes sessions.
record HaproxyConfig(ClusterId cluster, List<RoutedNode> servers, Duration lease, int listenPort, String caFile) {

    /// How long the agent delays a response that reports no change.
    private static final long WAIT_MILLIS = 3_000;

    List<String> lines() {
        return Stream.of(List.of(primary()), servers.stream().map(this::check).toList(), List.of(replica()))
                .flatMap(List::stream)
                .flatMap(List::stream)
                .toList();
    }

    /// A new HAProxy process considers every server up, so a session is refused unless exactly one node qualifies.
    /// A check that times out lasts `inter`, and five of them with their pauses last about one lease.
    private List<String> primary() {
        List<String> lines = listen("primary", listenPort);
        // A retry would go to the same server, after a second.
        lines.add("    retries 0");
        lines.add("    tcp-request content set-var(sess.primaries) int(0)");
        for (RoutedNode server : servers) {
            lines.add("    tcp-request content set-var(sess.primaries) int(1),add(sess.primaries) if "
                    + isPrimary(server));
        }
        lines.add("    tcp-request content reject unless { var(sess.primaries) -m int eq 1 }");
        servers.forEach(server -> lines.add("    use-server " + server.name() + " if " + isPrimary(server)));
        long pause = lease.toMillis() / 30;
        lines.add("    default-server inter %dms fastinter %dms downinter %dms fall 5 rise 1"
                        .formatted(5 * pause, pause, Math.min(pause, 100))
                + " on-marked-down shutdown-sessions");
        servers.forEach(server -> lines.add("    server " + server.name() + " " + server.endpoint() + " check"));
        return lines;
    }

    private String isPrimary(RoutedNode server) {
        return "{ nbsrv(" + checkName(server) + ") eq 2 }";
    }

    private String checkName(RoutedNode server) {
        return cluster + "-check-" + server.name();
    }

    /// With `L7OKC`, a status other than 200 takes effect at once, whereas a missing response counts toward `fall`.
    /// The TLS handshake must complete within `inter`.
    private List<String> check(RoutedNode server) {
        long interval = Math.clamp(lease.toMillis() / 10, 300, 1_000);
        RoutedNode.Agent agent = server.agent();
        return List.of(
                "backend " + checkName(server),
                "    mode tcp",
                "    timeout connect 3s",
                "    timeout check " + (WAIT_MILLIS + 3_000) + "ms",
                "    timeout server 24h",
                "    option httpchk GET /primary?wait=" + WAIT_MILLIS + "&interval=" + interval,
                "    http-check send-state",
                "    http-check expect error-status L7OKC status 200",
                "    server agent %s:%s check inter %dms fastinter %3$dms downinter %3$dms fall %d rise 1%s"
                        .formatted(
                                agent.host(),
                                agent.port(),
                                interval,
                                ConnectInfo.agentAbsence(lease).toMillis() / interval,
                                tls(agent)),
                "    server postgres " + server.endpoint() + " track " + cluster + "-primary/" + server.name());
    }

    /// A failed check closes no session, so that queries on a drained standby can finish.
    private List<String> replica() {
        List<String> lines = listen("replica", listenPort + 1);
        lines.addAll(List.of(
                "    balance leastconn",
                "    timeout check 3s",
                "    option httpchk GET /replica",
                "    default-server inter 1s fall 3 rise 1"));
        servers.forEach(server -> lines.add("    server " + server.name() + " " + server.endpoint() + " check addr "
                + server.agent().host() + " port " + server.agent().port() + tls(server.agent())));
        return lines;
    }

    private List<String> listen(String role, int port) {
        return new ArrayList<>(List.of(
                "listen " + cluster + "-" + role,
                "    bind *:" + port,
                "    mode tcp",
                "    maxconn 1000",
                "    timeout connect 3s",
                "    timeout client 24h",
                "    timeout server 24h",
                "    option tcpka"));
    }

    private String tls(RoutedNode.Agent agent) {
        return agent.tls() ? " check-ssl verify required ca-file " + caFile : "";
    }
}
