package io.pgbaton.service.login.revoked;

import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.login.CallerLogin;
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
class RevokedLogins {

    /// Runs after the access filter (priority 150), so it sees only allowed requests.
    private static final int AFTER_ACCESS = 140;

    private static final long LOOK_EVERY_MILLIS = 1_000;

    private final CallerLogin logins;
    private final Optional<LiveCredentials> own;
    private final Set<RoutingContext> open = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Credentials seen;
    private volatile boolean wasNew;

    RevokedLogins(CallerLogin logins, ServiceCredentials credentials) {
        this.logins = logins;
        this.own = credentials.own();
    }

    void register(@Observes Filters filters) {
        filters.register(this::remember, AFTER_ACCESS);
    }

    void start(@Observes StartupEvent event, Vertx vertx) {
        own.filter(_ -> logins.isOn())
                .ifPresent(credentials ->
                        vertx.setPeriodic(LOOK_EVERY_MILLIS, _ -> vertx.executeBlocking(() -> look(credentials))));
    }

    private void remember(RoutingContext exchange) {
        if (own.isPresent() && logins.isOn()) {
            open.add(exchange);
            exchange.addEndHandler(_ -> open.remove(exchange));
        }
        exchange.next();
    }

    /// Authenticates the open requests again when the credentials change. Repeats this on the next check, to cover
    /// requests that arrived during the change.
    private boolean look(LiveCredentials credentials) {
        Credentials now = credentials.current();
        boolean isNew = !now.equals(seen);
        if (isNew || wasNew) {
            open.stream()
                    .filter(logins::isOver)
                    .forEach(exchange -> exchange.request().connection().close());
        }
        seen = now;
        wasNew = isNew;
        return isNew;
    }
}
