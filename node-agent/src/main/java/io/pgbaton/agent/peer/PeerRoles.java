package io.pgbaton.agent.peer;

import io.pgbaton.agent.decide.StartRight;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Queries the other agents for the roles of their servers.
public record PeerRoles(PeerHttp http) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    public record Status(Heartbeat heartbeat, NodeDescribed described) {}

    /// Returns the responses that decide whether a detached server may start writable.
    public Map<NodeId, StartRight.Peer> peers(ClusterView view) {
        Map<NodeId, StartRight.Peer> peers = new HashMap<>();
        all(view)
                .forEach((node, status) -> peers.put(
                        node,
                        new StartRight.Peer(
                                status.described().agent() != null
                                        && status.described().agent().detached(),
                                status.heartbeat())));
        return peers;
    }

    /// Returns the status of each server whose agent responds.
    Map<NodeId, Status> all(ClusterView view) {
        Map<NodeId, Status> found = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            view.servers().stream()
                    .flatMap(member -> PeerHttp.endpoint(member, "/api/v1/node").stream())
                    .forEach(endpoint -> threads.execute(
                            () -> status(endpoint).ifPresent(status -> found.put(endpoint.node(), status))));
        }
        return found;
    }

    private Optional<Status> status(PeerHttp.Endpoint endpoint) {
        try {
            return http.getPooled(endpoint, TIMEOUT).as(Status.class) instanceof JsonCodec.Known<Status>(Status status)
                    ? Optional.of(status)
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
