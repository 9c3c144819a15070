package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.PeerQuery;
import io.pgbaton.agent.peer.TermMessage;
import io.pgbaton.agent.peer.WalTailRequest;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/// Routes for the other agents of the cluster. If credentials are configured, every request needs a client
/// certificate.
final class PeerRoutes implements WebRoutes {

    private final AgentConfig config;
    private final AgentHttp.Sources sources;
    private final GrantEndpoint grants;
    private final WalTailEndpoint tail;
    private final ReachabilityEndpoint reach;
    private final PrimaryCheck primary;

    PeerRoutes(AgentConfig config, AgentHttp.Sources sources) {
        this.config = config;
        this.sources = sources;
        this.grants = new GrantEndpoint(config, sources.leases(), sources.votesFor());
        this.tail = new WalTailEndpoint(config, sources.directory());
        this.reach = new ReachabilityEndpoint(sources.reachability());
        this.primary = new PrimaryCheck(sources.nodeStatus(), sources.routing());
    }

    /// A grant can block while a promise is written to disk.
    @Override
    public boolean mayBlock(WebRequest request) {
        return switch (request.path()) {
            case GrantMessage.PATH, TermMessage.PATH, WalTailRequest.PATH, PublicRoutes.REACH -> true;
            default -> sources.queries().containsKey(request.path());
        };
    }

    @Override
    public WebResponse handle(WebRequest request) throws IOException {
        // The certificate was revoked while the connection was open.
        if (config.local().credentials().isPresent() && request.caller().isEmpty()) {
            return WebResponse.json(403, Map.of("error", "The client certificate is no longer valid"));
        }
        if (request.method().equals("POST") && request.path().equals(GrantMessage.PATH)) {
            return grants.handle(request);
        }
        if (request.method().equals("POST")
                && request.path().equals(TermMessage.PATH)
                && sources.consent().isPresent()) {
            return new TermEndpoint(config, sources.consent().get()).handle(request);
        }
        PeerQuery.Handler handler = sources.queries().get(request.path());
        if (request.method().equals("POST") && handler != null) {
            return query(request, handler);
        }
        if (!PublicRoutes.METHODS.contains(request.method())) {
            return WebResponse.text(405, "");
        }
        boolean unauthorized = request.caller()
                .filter(identity ->
                        !PublicRoutes.canView(identity, config.node().cluster()))
                .isPresent();
        if (unauthorized && !request.path().equals(PublicRoutes.LIVENESS)) {
            return WebResponse.json(403, Map.of("error", PublicRoutes.CERTIFICATE_REQUIRED));
        }
        AgentNodeStatus status = sources.nodeStatus().get();
        return switch (request.path()) {
            case PublicRoutes.LIVENESS -> WebResponse.json(200, PatroniResponses.brief(status));
            case PrimaryCheck.PATH -> WebResponse.text(primary.passesRelayed() ? 200 : 503, "");
            case PublicRoutes.NODE -> WebResponse.json(200, status);
            case PublicRoutes.REACH -> reach.handle(request);
            case WalTailRequest.PATH -> tail.handle(request, status.heartbeat());
            default -> WebResponse.json(404, Map.of("error", "No such endpoint: " + request.path()));
        };
    }

    private WebResponse query(WebRequest request, PeerQuery.Handler handler) {
        PeerAuthentication proof =
                new PeerAuthentication(config, request.caller(), request.header(GrantMessage.SIGNATURE));
        Optional<String> problem = proof.problem(request.path(), request.body());
        if (problem.isPresent()) {
            return WebResponse.json(403, Map.of("error", problem.get()));
        }
        if (!(JsonCodec.read(request.body().getBytes(StandardCharsets.UTF_8), PeerQuery.class)
                instanceof JsonCodec.Known<PeerQuery>(PeerQuery query))) {
            return WebResponse.json(400, Map.of("error", "Expected a query with a nonce"));
        }
        return handler.respond(query)
                .map(response -> proof.signedResponse(request.path(), request.body(), response))
                .orElseGet(() -> WebResponse.json(503, Map.of("error", "The data is not available")));
    }
}
