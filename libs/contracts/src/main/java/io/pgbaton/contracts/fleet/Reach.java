package io.pgbaton.contracts.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response of an agent's `GET /api/v1/reach`: a connectivity test from node `from` to every member of the
/// cluster, including itself.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Reach(ClusterId cluster, NodeId from, List<Target> targets) {

    public Reach {
        targets = targets == null ? List.of() : List.copyOf(targets);
    }

    /// The result for one member: `server` for PostgreSQL (null for a witness) and `agent` for the agent's HTTP
    /// port.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Target(NodeId node, @Nullable Way server, Way agent) {

        public boolean isWhole() {
            return agent.open() && (server == null || server.open());
        }
    }

    /// Whether the connection succeeded. `why` is a one-line error without secrets, or null on success.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Way(boolean open, @Nullable String why) {

        public static final Way OPEN = new Way(true, null);

        public static Way blocked(String why) {
            return new Way(false, why);
        }
    }
}
