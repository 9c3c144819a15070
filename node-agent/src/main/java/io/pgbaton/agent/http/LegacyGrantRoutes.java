package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.peer.GrantMessage;
import java.io.IOException;

/// Also serves grants on `http_listen`, where a primary from before the peer port requests them during an
/// upgrade.
record LegacyGrantRoutes(WebRoutes publicRoutes, WebRoutes peerRoutes) implements WebRoutes {

    /// Such a primary has no certificate, so it must sign its request or be on this host.
    static boolean areAllowed(AgentConfig.Local local) {
        return local.credentials().isEmpty()
                && (local.secret().isSet() || local.http().isLoopback());
    }

    @Override
    public boolean mayBlock(WebRequest request) {
        return routesFor(request).mayBlock(request);
    }

    @Override
    public WebResponse handle(WebRequest request) throws IOException {
        return routesFor(request).handle(request);
    }

    private WebRoutes routesFor(WebRequest request) {
        return request.path().equals(GrantMessage.PATH) ? peerRoutes : publicRoutes;
    }
}
