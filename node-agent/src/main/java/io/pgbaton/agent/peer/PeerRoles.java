package io.pgbaton.agent.peer;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Queries the other agents for the roles of their servers.
public record PeerRoles(PeerHttp http) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    record Status(Heartbeat heartbeat) {}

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
        try {
            return http.getPooled(endpoint, TIMEOUT).as(Status.class) instanceof JsonCodec.Known<Status>(Status status)
                    && status.heartbeat().servesAs(Role.PRIMARY);
        } catch (IOException _) {
            return false;
        }
    }
}
