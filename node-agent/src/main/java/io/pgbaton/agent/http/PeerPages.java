package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.WalTailRequest;
import io.pgbaton.agent.web.WebAnswer;
import io.pgbaton.agent.web.WebRequest;
import io.pgbaton.agent.web.WebSite;
import java.io.IOException;
import java.util.Map;

/// Routes for the other agents of the cluster. If credentials are configured, every request needs a client
/// certificate.
final class PeerPages implements WebSite {

    private final AgentConfig config;
    private final AgentHttp.Sources sources;
    private final GrantPage grants;
    private final WalTailPage tail;
    private final ReachPage reach;

    PeerPages(AgentConfig config, AgentHttp.Sources sources) {
        this.config = config;
        this.sources = sources;
        this.grants = new GrantPage(config, sources.leases(), sources.votesFor());
        this.tail = new WalTailPage(config, sources.directory());
        this.reach = new ReachPage(sources.reachability());
    }

    /// A grant can block while a promise is written to disk.
    @Override
    public boolean waits(WebRequest request) {
        return switch (request.path()) {
            case GrantMessage.PATH, WalTailRequest.PATH, FrontPages.REACH -> true;
            default -> false;
        };
    }

    @Override
    public WebAnswer answer(WebRequest request) throws IOException {
        // The certificate was revoked while the connection was open.
        if (config.local().credentials().isPresent() && request.caller().isEmpty()) {
            return WebAnswer.json(403, Map.of("error", "The client certificate is no longer valid"));
        }
        if (request.method().equals("POST") && request.path().equals(GrantMessage.PATH)) {
            return grants.answer(request);
        }
        if (!FrontPages.METHODS.contains(request.method())) {
            return WebAnswer.text(405, "");
        }
        boolean isStranger = request.caller()
                .filter(who -> !FrontPages.sees(who, config.node().cluster()))
                .isPresent();
        if (isStranger && !request.path().equals(FrontPages.ALIVE)) {
            return WebAnswer.json(403, Map.of("error", FrontPages.FOR_WHOM));
        }
        NodePage now = sources.page().get();
        return switch (request.path()) {
            case FrontPages.ALIVE -> WebAnswer.json(200, PatroniPages.brief(now));
            case FrontPages.NODE -> WebAnswer.json(200, now);
            case FrontPages.REACH -> reach.answer(request);
            case WalTailRequest.PATH -> tail.answer(request, now.heartbeat());
            default -> WebAnswer.json(404, Map.of("error", "No such endpoint: " + request.path()));
        };
    }
}
