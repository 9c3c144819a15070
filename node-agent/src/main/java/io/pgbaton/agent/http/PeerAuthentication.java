package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.Identity;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/// Authenticates a grant or WAL request as coming from an agent of this cluster. The caller must pass every
/// configured check: a certificate (`credentials`) and a signature (`cluster_secret`). If neither is configured,
/// requests are accepted only on a loopback listener.
///
/// @param caller the identity in the client certificate, if any
/// @param signature the signature sent with the request
record PeerAuthentication(AgentConfig config, Optional<Identity> caller, Optional<String> signature) {

    /// Returns why authentication failed, if it did. `signed` is the content that the signature must cover.
    Optional<String> problem(String... signed) {
        AgentConfig.Local local = config.local();
        boolean hasCredentials = local.credentials().isPresent();
        if (hasCredentials && node().isEmpty()) {
            return Optional.of("a node certificate of cluster " + config.node().cluster() + " is required");
        }
        if (local.secret().isSet()) {
            return signature
                            .filter(found -> local.secret().verifies(found, signed))
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of("the signature does not match this cluster's cluster_secret");
        }
        return hasCredentials || local.peers().isLoopback()
                ? Optional.empty()
                : Optional.of("this node rejects remote requests because neither credentials nor cluster_secret is set;"
                        + " configure one of them on every node");
    }

    /// Whether the certificate belongs to `node`. Always true without credentials.
    boolean matchesNode(NodeId node) {
        return config.local().credentials().isEmpty()
                || node().filter(node::equals).isPresent();
    }

    /// Returns `response` as JSON. With `cluster_secret`, its signature also covers the request.
    WebResponse signedResponse(String path, String requestBody, Object response) {
        ClusterSecret secret = config.local().secret();
        return WebResponse.json(200, response)
                .withHeaders(
                        secret.isSet()
                                ? Map.of(
                                        GrantMessage.SIGNATURE,
                                        secret.sign(
                                                path,
                                                requestBody,
                                                new String(JsonCodec.write(response), StandardCharsets.UTF_8)))
                                : Map.of());
    }

    private Optional<NodeId> node() {
        return caller.flatMap(identity -> identity instanceof Identity.Node peer
                        && peer.cluster().equals(config.node().cluster())
                ? Optional.of(peer.node())
                : Optional.empty());
    }
}
