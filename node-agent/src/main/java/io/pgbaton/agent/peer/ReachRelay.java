package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.SharedResult;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/// Relays another agent's connectivity report to a caller that cannot reach that agent. Relays only one hop.
final class ReachRelay {

    private static final String PATH = "/api/v1/reach";
    private static final Duration TO_ANSWER = Duration.ofMillis(4_500);
    private static final Duration PATIENCE = Duration.ofSeconds(6);

    private final ClusterId cluster;
    private final PeerHttp http;
    private final Map<NodeId, SharedResult<Reachability.Answer>> asked = new ConcurrentHashMap<>();

    ReachRelay(PeerHttp http) {
        this.cluster = http.me().cluster();
        this.http = http;
    }

    Reachability.Answer ask(ClusterView.Member member) {
        try {
            return asked.computeIfAbsent(member.node(), _ -> new SharedResult<>(Reachability.FRESH))
                    .within(PATIENCE, () -> get(member));
        } catch (TimeoutException e) {
            return notRelayed(member, "no response within " + PATIENCE.toSeconds() + " s");
        }
    }

    private Reachability.Answer get(ClusterView.Member member) {
        Optional<PeerHttp.Page> page = PeerHttp.page(member, PATH);
        if (page.isEmpty()) {
            return notRelayed(member, "its advertised_peer_url is not a valid URL");
        }
        try {
            PeerHttp.Answer answer = http.get(page.get(), TO_ANSWER);
            if (answer.status() != 200) {
                return notRelayed(member, "HTTP status " + answer.status());
            }
            // Parse and serialize the response again, so that only a valid record is relayed.
            return answer.as(Reach.class) instanceof JsonCodec.Known<Reach>(Reach reach)
                            && reach.cluster().equals(cluster)
                            && reach.from().equals(member.node())
                    ? new Reachability.Looked(reach)
                    : notRelayed(member, "the response is not that node's connectivity report");
        } catch (IOException e) {
            return notRelayed(member, PeerHttp.why(e));
        }
    }

    private static Reachability.Answer notRelayed(ClusterView.Member member, String why) {
        return new Reachability.NotRelayed("failed to get connectivity from the agent of node " + member.node() + " at "
                + member.profile().address().forPeers() + ": " + why);
    }
}
