package io.pgbaton.service.login;

import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.service.ServiceCredentials;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Closes open connections whose token or certificate has been revoked. An event stream can stay open for an hour.
@ApplicationScoped
class RevokedConnectionCloser {

    /// Runs after the access filter (priority 150), so it sees only allowed requests.
    private static final int AFTER_ACCESS = 140;

    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    private final CallerAuthenticator logins;
    private final Optional<LiveCredentials> own;
    private final Set<RoutingContext> openRequests = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Credentials lastCredentials;
    private volatile boolean changedLastCheck;

    RevokedConnectionCloser(CallerAuthenticator logins, ServiceCredentials credentials) {
        this.logins = logins;
        this.own = credentials.own();
    }

    void register(@Observes Filters filters) {
        filters.register(this::track, AFTER_ACCESS);
    }

    void start(@Observes StartupEvent event, Vertx vertx) {
        own.filter(_ -> logins.isEnabled())
                .ifPresent(credentials ->
                        vertx.setPeriodic(CHECK_INTERVAL_MILLIS, _ -> vertx.executeBlocking(() -> check(credentials))));
    }

    private void track(RoutingContext exchange) {
        if (own.isPresent() && logins.isEnabled()) {
            openRequests.add(exchange);
            exchange.addEndHandler(_ -> openRequests.remove(exchange));
        }
        exchange.next();
    }

    /// Authenticates the open requests again when the credentials change. Repeats this on the next check, to cover
    /// requests that arrived during the change.
    private boolean check(LiveCredentials credentials) {
        Credentials now = credentials.current();
        boolean changed = !now.equals(lastCredentials);
        if (changed || changedLastCheck) {
            openRequests.stream()
                    .filter(logins::isNoLongerValid)
                    .forEach(exchange -> exchange.request().connection().close());
        }
        lastCredentials = now;
        changedLastCheck = changed;
        return changed;
    }
}
