package io.pgbaton.agent.peer;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.session.MemberAddress;
import io.pgbaton.agent.postgres.session.Sessions;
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

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final String NODE_PAGE = "/api/v1/node";

    private final AgentConfig.Node me;
    private final Sessions sessions;
    private final PeerHttp http;

    ReachProbe(AgentConfig config, PeerHttp http) {
        this.me = config.node();
        this.sessions = Sessions.of(config);
        this.http = http;
    }

    /// Logs in with this agent's credentials, because an open port does not prove that the server accepts the
    /// connection.
    Reach.Way toServer(ClusterView.Member member) {
        Optional<Conninfo> server = member.node().equals(me.id())
                ? Optional.of(me.conninfo())
                : MemberAddress.of(member).map(me::at);
        if (server.isEmpty()) {
            return Reach.Way.blocked("its conninfo has no host and port");
        }
        try (Connection _ = sessions.open(server.get(), PATIENCE)) {
            return Reach.Way.OPEN;
        } catch (SQLException e) {
            return Reach.Way.blocked(ErrorLine.of(e));
        }
    }

    Reach.Way toAgent(ClusterView.Member member) {
        Optional<PeerHttp.Page> page = PeerHttp.page(member, NODE_PAGE);
        if (page.isEmpty()) {
            return Reach.Way.blocked(
                    "its advertised_peer_url \"" + member.profile().address().forPeers() + "\" is not a valid URL");
        }
        String base = member.profile().address().forPeers();
        try {
            return judged(member, base, http.get(page.get(), PATIENCE));
        } catch (IOException e) {
            return Reach.Way.blocked(base + ": " + PeerHttp.why(e));
        }
    }

    private record Page(NodeDescribed described) {}

    /// Checks that the response comes from the intended agent.
    private Reach.Way judged(ClusterView.Member member, String base, PeerHttp.Answer answer) {
        if (answer.status() != 200) {
            return Reach.Way.blocked(base + " returned HTTP status " + answer.status());
        }
        if (!(answer.as(Page.class) instanceof JsonCodec.Known<Page>(Page(NodeDescribed found)))) {
            return Reach.Way.blocked(base + " is not a pgbaton agent");
        }
        boolean meant = found.cluster().equals(me.cluster()) && found.node().equals(member.node());
        return meant
                ? Reach.Way.OPEN
                : Reach.Way.blocked(base + " is the agent of node " + found.node() + " of cluster " + found.cluster());
    }
}
