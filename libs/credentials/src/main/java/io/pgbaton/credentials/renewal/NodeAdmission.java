package io.pgbaton.credentials.renewal;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.ControlHosts;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The response to an [AdmissionRequest].
///
/// @param first whether the node provides the cluster's data and becomes its primary
/// @param secrets null in a dry run
public record NodeAdmission(
        NodeId node, boolean first, @Nullable NodeSecrets secrets) {

    /// The secrets and settings for the setup of a node.
    ///
    /// @param password the password of the agent's database role
    /// @param joinToken enrolls this node
    /// @param accessToken allows registering or cloning this node
    public record NodeSecrets(String password, String joinToken, String accessToken, JoinSettings settings) {}

    /// The contents of the CA's `join.json`: settings for `agent.conf`, and environment variables for the CLI.
    public record JoinSettings(Map<String, String> agent, Map<String, String> cli) {
        public JoinSettings reaching(ControlHosts hosts) {
            Map<String, String> current = new HashMap<>(agent);
            current.computeIfPresent("bus", (_, configured) -> hosts.brokers(configured));
            return new JoinSettings(current, hosts.addedTo(cli));
        }
    }

    @Override
    public String toString() {
        return "NodeAdmission[" + node + "]";
    }
}
