package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.TermMessage;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Receives a provisional view from the node that it names as the primary (rules T1, T2).
record TermEndpoint(AgentConfig config, Function<TermMessage.Request, TermMessage.Response> consent) {

    WebResponse handle(WebRequest request) {
        PeerAuthentication proof =
                new PeerAuthentication(config, request.caller(), request.header(GrantMessage.SIGNATURE));
        Optional<String> problem = proof.problem(TermMessage.PATH, request.body());
        if (problem.isPresent()) {
            return WebResponse.json(403, Map.of("error", problem.get()));
        }
        if (!(JsonCodec.read(request.body().getBytes(StandardCharsets.UTF_8), TermMessage.Request.class)
                        instanceof JsonCodec.Known<TermMessage.Request>(TermMessage.Request proposal))
                || proposal.view().policy().provisional() == null
                || !proposal.view().cluster().equals(config.node().cluster())) {
            return WebResponse.json(
                    400,
                    Map.of(
                            "error",
                            "Expected a provisional view of cluster "
                                    + config.node().cluster()));
        }
        if (proposal.view()
                .primary()
                .filter(node ->
                        proof.matchesNode(node) && !node.equals(config.node().id()))
                .isEmpty()) {
            return WebResponse.json(403, Map.of("error", "Only the primary of a view may propose it"));
        }
        return proof.signedResponse(TermMessage.PATH, request.body(), consent.apply(proposal));
    }
}
