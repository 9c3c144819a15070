package io.pgbaton.monitor.proxy;

import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.access.ProxiedRoutes;
import io.pgbaton.service.login.CallerAuthenticator;
import io.quarkus.runtime.ShutdownEvent;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.net.URI;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Proxies the routes of the other services with the caller's own token, so that those services enforce
/// authorization. The monitor never presents its own certificate or vouches for a caller: stolen monitor
/// credentials must not allow any influence on failover decisions.
@ApplicationScoped
class ServiceProxy implements ProxiedRoutes {

    private static final long MAX_BODY_BYTES = 256 * 1024;
    /// The limit per address. Further requests are queued.
    private static final int MAX_CONNECTIONS = 32;

    private final HttpClient client;
    private final CallerAuthenticator logins;
    private final Map<ProxiedService, List<URI>> addresses = new EnumMap<>(ProxiedService.class);

    ServiceProxy(
            Vertx vertx,
            ServiceCredentials credentials,
            CallerAuthenticator logins,
            @ConfigProperty(name = "pgbaton.failover.url") Optional<List<URI>> failover,
            @ConfigProperty(name = "pgbaton.notifier.url") Optional<List<URI>> notifier) {
        HttpClientOptions options = new HttpClientOptions().setMaxPoolSize(MAX_CONNECTIONS);
        credentials.own().ifPresent(own -> options.setTrustOptions(TrustOptions.wrap(own.trustManager())));
        this.client = vertx.createHttpClient(options);
        this.logins = logins;
        addresses.put(ProxiedService.FAILOVER, failover.orElse(List.of()));
        addresses.put(ProxiedService.NOTIFIER, notifier.orElse(List.of()));
    }

    void register(@Observes Router router) {
        for (ProxiedService service : ProxiedService.values()) {
            router.routeWithRegex(service.routes())
                    .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                    .handler(context -> forward(service, context));
        }
    }

    void stop(@Observes ShutdownEvent stopping) {
        client.close();
    }

    @Override
    public boolean contains(String path) {
        return Stream.of(ProxiedService.values()).anyMatch(service -> path.matches(service.routes()));
    }

    private void forward(ProxiedService service, RoutingContext context) {
        Optional<String> token = logins.forwardableToken(context);
        List<URI> targets = addresses.getOrDefault(service, List.of());
        new ProxyTarget(service, targets, logins.isEnabled())
                .problem(token.isPresent())
                .ifPresentOrElse(
                        problem -> problem.end(context.response()),
                        () -> new ProxiedRequest(client, service, context, token).sendTo(targets));
    }
}
