package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Client for a node's agent. The agent has the most detail about its server, but may be unreachable from this
/// host.
public final class AgentClient {

    private final String url;
    private final ServiceLogin login;

    public AgentClient(NodeProfile profile, ServiceLogin login) {
        this.url = profile.address().url();
        this.login = login.withoutToken();
    }

    public String url() {
        return url;
    }

    /// The used fields of `GET /api/v1/node`.
    ///
    /// @param slots bytes of WAL that each slot retains
    /// @param idleSlots the inactive slots
    /// @param unusedSlots bytes retained on a standby by unused slots that pgbaton does not manage
    /// @param archiveReady segments waiting for `archive_command`, or null if the agent cannot count them
    public record Node(
            Heartbeat heartbeat,
            long busAckAgeMillis,
            Map<String, Long> slots,
            List<String> idleSlots,
            @Nullable Map<String, Long> unusedSlots,
            @Nullable Long archiveReady) {

        public Node {
            slots = slots == null ? Map.of() : Map.copyOf(slots);
            idleSlots = idleSlots == null ? List.of() : List.copyOf(idleSlots);
            unusedSlots = unusedSlots == null ? Map.of() : Map.copyOf(unusedSlots);
        }

        public Node(Heartbeat heartbeat, long busAckAgeMillis) {
            this(heartbeat, busAckAgeMillis, Map.of(), List.of(), Map.of(), null);
        }
    }

    /// Fails if the agent does not respond, which is expected from another network.
    public Node node() {
        return get("/api/v1/node").as(Node.class);
    }

    /// Tests connectivity from this agent's host.
    public Reach reach() {
        return get("/api/v1/reach").as(Reach.class);
    }

    /// Tests connectivity from another node's host, with this agent relaying the request.
    public Reach reach(NodeId of) {
        return get("/api/v1/reach?of=" + of).as(Reach.class);
    }

    /// Agents authenticate clients by certificate only, not by token.
    private ServiceResponse get(String path) {
        ServiceResponse response =
                new ServiceClient(ServiceAddresses.parse("agent", "advertised_url", url), login).get(path);
        if (response.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            throw CommandFailed.badConfig("the agent at " + url + " requires a client certificate:"
                    + " create one with `pgbaton security issue person/NAME/viewer/*` and pass its directory with"
                    + " --credentials");
        }
        return response.orThrow();
    }
}
