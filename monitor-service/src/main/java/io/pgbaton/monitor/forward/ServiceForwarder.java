package io.pgbaton.monitor.forward;

import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.access.RoutesOfOthers;
import io.pgbaton.service.login.CallerLogin;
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
class ServiceForwarder implements RoutesOfOthers {

    private static final long MOST_BYTES = 256 * 1024;
    /// The limit per address. Further requests are queued.
    private static final int MOST_AT_ONCE = 32;

    private final HttpClient client;
    private final CallerLogin logins;
    private final Map<OtherService, List<URI>> addresses = new EnumMap<>(OtherService.class);

    ServiceForwarder(
            Vertx vertx,
            ServiceCredentials credentials,
            CallerLogin logins,
            @ConfigProperty(name = "pgbaton.failover.url") Optional<List<URI>> failover,
            @ConfigProperty(name = "pgbaton.notifier.url") Optional<List<URI>> notifier) {
        HttpClientOptions options = new HttpClientOptions().setMaxPoolSize(MOST_AT_ONCE);
        credentials.own().ifPresent(own -> options.setTrustOptions(TrustOptions.wrap(own.trustManager())));
        this.client = vertx.createHttpClient(options);
        this.logins = logins;
        addresses.put(OtherService.FAILOVER, failover.orElse(List.of()));
        addresses.put(OtherService.NOTIFIER, notifier.orElse(List.of()));
    }

    void register(@Observes Router router) {
        for (OtherService service : OtherService.values()) {
            router.routeWithRegex(service.routes())
                    .handler(BodyHandler.create(false).setBodyLimit(MOST_BYTES))
                    .handler(exchange -> forward(service, exchange));
        }
    }

    void end(@Observes ShutdownEvent stopping) {
        client.close();
    }

    @Override
    public boolean has(String path) {
        return Stream.of(OtherService.values()).anyMatch(service -> path.matches(service.routes()));
    }

    private void forward(OtherService service, RoutingContext exchange) {
        Optional<String> token = logins.proofFor(exchange);
        List<URI> places = addresses.getOrDefault(service, List.of());
        new Passage(service, places, logins.isOn())
                .problem(token.isPresent())
                .ifPresentOrElse(
                        problem -> problem.end(exchange.response()),
                        () -> new ForwardedQuestion(client, service, exchange, token).ask(places));
    }
}
