package io.pgbaton.agent.http;

import io.pgbaton.agent.peer.Reachability;
import io.pgbaton.contracts.id.NodeId;
import java.util.Map;
import java.util.Optional;

/// Serves `/api/v1/reach`: the connectivity of this host or, with `?of=3`, the connectivity reported by node 3.
record ReachabilityEndpoint(Reachability reachability) {

    WebResponse handle(WebRequest request) {
        Optional<String> of = request.parameter("of");
        try {
            return toResponse(
                    of.isEmpty() ? reachability.fromHere() : reachability.from(new NodeId(Integer.parseInt(of.get()))));
        } catch (IllegalArgumentException e) {
            return error(400, "The parameter of must be a node ID");
        }
    }

    private static WebResponse toResponse(Reachability.Result result) {
        return switch (result) {
            case Reachability.Success looked -> WebResponse.json(200, looked.reach());
            case Reachability.NoSuchNode failure -> error(404, failure.message());
            case Reachability.NotRelayed failure -> error(502, failure.message());
            case Reachability.Unavailable failure -> error(503, failure.message());
        };
    }

    private static WebResponse error(int status, String message) {
        return WebResponse.json(status, Map.of("error", message));
    }
}
