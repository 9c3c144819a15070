package io.pgbaton.agent.peer;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.NodeDescribed;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/// Tests connectivity to one member's server and agent.
final class ReachProbe {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final String NODE_PATH = "/api/v1/node";

    private final AgentConfig.Node self;
    private final Sessions sessions;
    private final PeerHttp http;
    private final String replicationUser;

    ReachProbe(AgentConfig config, PeerHttp http) {
        this.self = config.node();
        this.sessions = Sessions.of(config);
        this.http = http;
        this.replicationUser = config.server().replication().user();
    }

    /// Logs in with this agent's credentials, because an open port does not prove that the server accepts the
    /// connection. A server that can become the primary must also accept replication.
    Reach.Way toServer(ClusterView.Member member) {
        Optional<Conninfo> server = member.node().equals(self.id())
                ? Optional.of(self.conninfo())
                : MemberAddress.of(member).map(self::at);
        if (server.isEmpty()) {
            return Reach.Way.blocked("its conninfo has no host and port");
        }
        try (Connection _ = sessions.open(server.get(), TIMEOUT)) {
            if (!self.witness()
                    && !member.node().equals(self.id())
                    && member.profile().election().priority() > 0) {
                sessions.openReplication(server.get().with("user", replicationUser), TIMEOUT)
                        .close();
            }
            return Reach.Way.OPEN;
        } catch (SQLException e) {
            return Reach.Way.blocked(ErrorLine.of(e));
        }
    }

    Reach.Way toAgent(ClusterView.Member member) {
        Optional<PeerHttp.Endpoint> endpoint = PeerHttp.endpoint(member, NODE_PATH);
        if (endpoint.isEmpty()) {
            return Reach.Way.blocked(
                    "its advertised_peer_url \"" + member.profile().address().forPeers() + "\" is not a valid URL");
        }
        String base = member.profile().address().forPeers();
        try {
            return verify(member, base, http.get(endpoint.get(), TIMEOUT));
        } catch (IOException e) {
            return Reach.Way.blocked(base + ": " + PeerHttp.describe(e));
        }
    }

    private record NodeResponse(NodeDescribed described) {}

    /// Checks that the response comes from the intended agent.
    private Reach.Way verify(ClusterView.Member member, String base, PeerHttp.Response response) {
        if (response.status() != 200) {
            return Reach.Way.blocked(base + " returned HTTP status " + response.status());
        }
        if (!(response.as(NodeResponse.class)
                instanceof JsonCodec.Known<NodeResponse>(NodeResponse(NodeDescribed found)))) {
            return Reach.Way.blocked(base + " is not a pgbaton agent");
        }
        boolean matches = found.cluster().equals(self.cluster()) && found.node().equals(member.node());
        return matches
                ? Reach.Way.OPEN
                : Reach.Way.blocked(base + " is the agent of node " + found.node() + " of cluster " + found.cluster());
    }
}
