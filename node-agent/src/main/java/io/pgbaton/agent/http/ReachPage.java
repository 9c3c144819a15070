package io.pgbaton.agent.http;

import io.pgbaton.agent.peer.Reachability;
import io.pgbaton.agent.web.WebAnswer;
import io.pgbaton.agent.web.WebRequest;
import io.pgbaton.contracts.id.NodeId;
import java.util.Map;
import java.util.Optional;

/// Serves `/api/v1/reach`: the connectivity of this host or, with `?of=3`, the connectivity reported by node 3.
final class ReachPage {

    private final Reachability reachability;

    ReachPage(Reachability reachability) {
        this.reachability = reachability;
    }

    WebAnswer answer(WebRequest request) {
        Optional<String> of = request.parameter("of");
        try {
            return written(
                    of.isEmpty() ? reachability.fromHere() : reachability.from(new NodeId(Integer.parseInt(of.get()))));
        } catch (IllegalArgumentException e) {
            return refusal(400, "The parameter of must be a node ID");
        }
    }

    private static WebAnswer written(Reachability.Answer answer) {
        return switch (answer) {
            case Reachability.Looked looked -> WebAnswer.json(200, looked.reach());
            case Reachability.NoSuchNode no -> refusal(404, no.why());
            case Reachability.NotRelayed no -> refusal(502, no.why());
            case Reachability.NotYet no -> refusal(503, no.why());
        };
    }

    private static WebAnswer refusal(int status, String why) {
        return WebAnswer.json(status, Map.of("error", why));
    }
}
