package io.pgbaton.agent.peer;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Queries the other agents for the roles of their servers.
public record PeerRoles(PeerHttp http) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    public record Status(Heartbeat heartbeat, NodeDescribed described) {}

    /// Returns another member of `view` whose agent responds and reports a writable server.
    public Optional<NodeId> otherPrimary(ClusterView view) {
        return view.servers().stream()
                .filter(member -> !member.node().equals(http.self().id()))
                .flatMap(member -> PeerHttp.endpoint(member, "/api/v1/node").stream())
                .filter(this::isPrimary)
                .map(PeerHttp.Endpoint::node)
                .findFirst();
    }

    private boolean isPrimary(PeerHttp.Endpoint endpoint) {
        return status(endpoint)
                .filter(status -> status.heartbeat().servesAs(Role.PRIMARY))
                .isPresent();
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
