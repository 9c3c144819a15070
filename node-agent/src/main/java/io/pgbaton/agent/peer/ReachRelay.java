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
    private static final Duration READ_TIMEOUT = Duration.ofMillis(4_500);
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private final ClusterId cluster;
    private final PeerHttp http;
    private final Map<NodeId, SharedResult<Reachability.Result>> requests = new ConcurrentHashMap<>();

    ReachRelay(PeerHttp http) {
        this.cluster = http.self().cluster();
        this.http = http;
    }

    Reachability.Result fetch(ClusterView.Member member) {
        try {
            return requests.computeIfAbsent(member.node(), _ -> new SharedResult<>(Reachability.CACHE_TIME))
                    .get(TIMEOUT, () -> get(member));
        } catch (TimeoutException e) {
            return notRelayed(member, "no response within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private Reachability.Result get(ClusterView.Member member) {
        Optional<PeerHttp.Endpoint> endpoint = PeerHttp.endpoint(member, PATH);
        if (endpoint.isEmpty()) {
            return notRelayed(member, "its advertised_peer_url is not a valid URL");
        }
        try {
            PeerHttp.Response response = http.get(endpoint.get(), READ_TIMEOUT);
            if (response.status() != 200) {
                return notRelayed(member, "HTTP status " + response.status());
            }
            // Parse and serialize the response again, so that only a valid record is relayed.
            return response.as(Reach.class) instanceof JsonCodec.Known<Reach>(Reach reach)
                            && reach.cluster().equals(cluster)
                            && reach.from().equals(member.node())
                    ? new Reachability.Success(reach)
                    : notRelayed(member, "the response is not that node's connectivity report");
        } catch (IOException e) {
            return notRelayed(member, PeerHttp.describe(e));
        }
    }

    private static Reachability.Result notRelayed(ClusterView.Member member, String reason) {
        return new Reachability.NotRelayed("failed to get connectivity from the agent of node " + member.node() + " at "
                + member.profile().address().forPeers() + ": " + reason);
    }
}
