package io.pgbaton.service;

import io.pgbaton.service.problem.Problem;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.smallrye.common.net.HostName;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Applies [CrossSiteRules] before any other handler, including Quarkus's own routes.
@ApplicationScoped
class CrossSiteFilter {

    private static final int PRIORITY = 1_000;

    /// Webhooks are authenticated by their signature and need not be JSON: Slack posts forms.
    private static final String SIGNED_HOOKS_PATH = "/api/v1/hooks/";

    private final CrossSiteRules rules;

    /// `hosts` lists the service's DNS names in addition to the host name and the listen address.
    CrossSiteFilter(
            @ConfigProperty(name = "pgbaton.http.hosts") Optional<List<String>> hosts,
            @ConfigProperty(name = "quarkus.http.host") String listenHost) {
        Set<String> names = new HashSet<>(hosts.orElse(List.of()));
        names.addAll(List.of(listenHost, HostName.getHostName(), HostName.getQualifiedHostName()));
        this.rules = new CrossSiteRules(names);
    }

    void register(@Observes Filters filters) {
        filters.register(this::check, PRIORITY);
    }

    private void check(RoutingContext exchange) {
        rules.check(exchange.request().method(), exchange.request().headers())
                .filter(rejection -> rejection.status() != CrossSiteRules.UNSUPPORTED_MEDIA_TYPE
                        || !exchange.normalizedPath().startsWith(SIGNED_HOOKS_PATH))
                .ifPresentOrElse(rejection -> reject(exchange, rejection), exchange::next);
    }

    /// Also closes the connection, because the request body will not be read.
    private static void reject(RoutingContext exchange, CrossSiteRules.Rejection rejection) {
        exchange.response().putHeader(HttpHeaders.CONNECTION, "close");
        Problem.of(rejection.status(), rejection.error()).end(exchange.response());
    }
}
