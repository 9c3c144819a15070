package io.pgbaton.service.login;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.service.access.AccessRequest;
import io.pgbaton.service.access.AccessTable;
import io.pgbaton.service.access.AccessVerdict;
import io.pgbaton.service.access.Caller;
import io.pgbaton.service.access.ProxiedRoutes;
import io.pgbaton.service.problem.Problem;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Checks every request against [AccessTable] before it is handled, including requests to Quarkus's own routes.
@ApplicationScoped
class AccessFilter {

    /// Runs after Quarkus's authentication (priority 200).
    private static final int AFTER_LOGIN = 150;

    /// For these routes, [CurrentCaller] audits granted requests once the body has been parsed.
    private static final Pattern AUDITED_BY_RESOURCE =
            Pattern.compile("/api/v1/(clusters/.*/requests|history/cleanup|subscriptions(/.*)?)");

    private final CallerAuthenticator logins;
    private final AccessAudit audit;
    private final HealthStatus health;
    private final Optional<String> loginPage;
    private final Instance<ProxiedRoutes> proxiedRoutes;

    AccessFilter(
            CallerAuthenticator logins,
            AccessAudit audit,
            HealthStatus health,
            @ConfigProperty(name = "pgbaton.web.login") Optional<String> loginPage,
            Instance<ProxiedRoutes> proxiedRoutes) {
        this.logins = logins;
        this.audit = audit;
        this.health = health;
        this.loginPage = loginPage;
        this.proxiedRoutes = proxiedRoutes;
    }

    void register(@Observes Filters filters) {
        filters.register(this::check, AFTER_LOGIN);
    }

    private void check(RoutingContext exchange) {
        if (!logins.isEnabled()) {
            exchange.next();
            return;
        }
        Optional<Caller> caller = callerOf(exchange).map(logins::withClusterLabels);
        caller.ifPresent(known -> exchange.put(LoginMechanism.CALLER, known));
        String rejected = exchange.get(LoginMechanism.REJECTED);
        if (rejected != null && !usesSessionCookie(exchange)) {
            audit.authenticationFailed(exchange, rejected);
        }
        AccessRequest request = new AccessRequest(methodOf(exchange), exchange.normalizedPath(), null);
        AccessVerdict verdict = AccessTable.decide(caller, request);
        if (!request.method().equals("GET")) {
            caller.ifPresent(known -> auditChange(known, exchange, request, verdict));
        }
        switch (verdict) {
            case AccessVerdict.Allowed _ -> allow(exchange, request, caller.isPresent());
            case AccessVerdict.LoginNeeded _ ->
                challenge(exchange, rejected == null ? "Authentication required" : rejected);
            case AccessVerdict.Refused(String reason) -> reject(exchange, 403, reason);
            case AccessVerdict.Hidden(String reason) -> reject(exchange, 404, reason);
        }
    }

    private Optional<Caller> callerOf(RoutingContext exchange) {
        Caller own = exchange.get(LoginMechanism.CALLER);
        return own == null
                        && exchange.user() instanceof QuarkusHttpUser user
                        && !user.getSecurityIdentity().isAnonymous()
                ? Optional.of(logins.ofProvider(user.getSecurityIdentity()))
                : Optional.ofNullable(own);
    }

    private static String methodOf(RoutingContext exchange) {
        HttpMethod method = exchange.request().method();
        return method.equals(HttpMethod.HEAD) ? "GET" : method.name();
    }

    /// Logging in or out is not audited as a change.
    private void auditChange(Caller caller, RoutingContext exchange, AccessRequest request, AccessVerdict verdict) {
        ClusterId cluster = AccessTable.clusterIn(request.path()).orElse(ClusterId.FLEET);
        String action = request.method() + " " + request.path();
        switch (verdict) {
            case AccessVerdict.Refused(String reason) -> audit.denied(caller, exchange, cluster, action, reason);
            case AccessVerdict.Hidden(String reason) -> audit.denied(caller, exchange, ClusterId.FLEET, action, reason);
            case AccessVerdict.Allowed _ -> {
                if (!AUDITED_BY_RESOURCE.matcher(request.path()).matches()
                        && !request.path().equals(SessionEndpoint.PATH)
                        && proxiedRoutes.stream().noneMatch(routes -> routes.contains(request.path()))) {
                    audit.allowed(caller, exchange, cluster, action, Map.of());
                }
            }
            case AccessVerdict.LoginNeeded _ -> {
                // there is no principal to audit
            }
        }
    }

    /// An expired session is not audited as a failed login.
    private static boolean usesSessionCookie(RoutingContext exchange) {
        return exchange.request().getHeader(HttpHeaders.AUTHORIZATION) == null
                && exchange.request().getCookie(CallerAuthenticator.COOKIE) != null;
    }

    private void allow(RoutingContext exchange, AccessRequest request, boolean authenticated) {
        if (!authenticated && request.path().startsWith(HealthStatus.PATH)) {
            health.respond(exchange);
            return;
        }
        if (!(AccessTable.decide(Optional.empty(), request) instanceof AccessVerdict.Allowed)) {
            // keeps the browser from showing the response to its next user
            exchange.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        }
        exchange.next();
    }

    private void challenge(RoutingContext exchange, String reason) {
        String accepted = exchange.request().getHeader(HttpHeaders.ACCEPT);
        if (loginPage.isPresent() && accepted != null && accepted.contains("text/html")) {
            exchange.response()
                    .setStatusCode(303)
                    .putHeader(HttpHeaders.LOCATION, loginPage.get() + "?to=" + returnPath(exchange))
                    .end();
            return;
        }
        exchange.response().putHeader("WWW-Authenticate", "Bearer realm=\"pgbaton\"");
        reject(exchange, 401, reason);
    }

    /// Returns the path and query to return to after login.
    private static String returnPath(RoutingContext exchange) {
        String query = exchange.request().query();
        return exchange.normalizedPath()
                + (query == null ? "" : URLEncoder.encode("?" + query, StandardCharsets.UTF_8));
    }

    private static void reject(RoutingContext exchange, int status, String reason) {
        Problem.of(status, reason).end(exchange.response());
    }
}
