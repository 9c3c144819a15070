package io.pgbaton.service.login;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.service.AuditTrail;
import io.pgbaton.service.access.Caller;
import io.quarkus.security.spi.runtime.AuthenticationFailureEvent;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Audits requests for changes, whether granted or denied, and failed authentication attempts.
@ApplicationScoped
class AccessAudit {

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    /// RFC 7239. An IPv6 address is enclosed in brackets.
    private static final Pattern FORWARDED =
            Pattern.compile("for=\"?\\[?([0-9a-fA-F.:]{3,45})]?\"?", Pattern.CASE_INSENSITIVE);

    private final AuditTrail trail;
    private final Counter denied;
    private final AuditRateLimiter loginLimiter = new AuditRateLimiter(REPORT_INTERVAL);

    AccessAudit(AuditTrail trail, MeterRegistry metrics) {
        this.trail = trail;
        this.denied = Counter.builder("pgbaton.logins.refused")
                .description("Requests rejected because of an invalid token, certificate or password")
                .register(metrics);
    }

    /// `action` describes the request. `extraData` is added to the event's data.
    void allowed(
            Caller caller, RoutingContext exchange, ClusterId cluster, String action, Map<String, String> extraData) {
        trail.publish(
                EventKind.ACCESS_GRANTED,
                cluster,
                "Access granted to " + caller.name() + ": " + action,
                eventData(caller, exchange, action, extraData));
    }

    void denied(Caller caller, RoutingContext exchange, ClusterId cluster, String action, String reason) {
        trail.publish(
                EventKind.ACCESS_DENIED,
                cluster,
                "Access denied to " + caller.name() + ": " + action,
                eventData(caller, exchange, action, Map.of("why", reason)));
    }

    private static Map<String, String> eventData(
            Caller caller, RoutingContext exchange, String action, Map<String, String> extraData) {
        Map<String, String> eventData = new HashMap<>(extraData);
        eventData.put("principal", caller.name());
        eventData.put("rights", caller.rights());
        eventData.put("proof", caller.proof());
        eventData.put("address", addressOf(exchange));
        clientOf(exchange).ifPresent(client -> eventData.put("client", client));
        eventData.put("action", action);
        return eventData;
    }

    /// Counts every failure, but publishes at most one event per address every ten seconds.
    void authenticationFailed(RoutingContext exchange, String reason) {
        denied.increment();
        String address = addressOf(exchange);
        OptionalInt suppressed = loginLimiter.admit(address, System.nanoTime());
        if (suppressed.isPresent()) {
            trail.publish(
                    EventKind.ACCESS_DENIED,
                    ClusterId.FLEET,
                    "Authentication from " + address + " failed: " + reason,
                    Map.of(
                            "address",
                            address,
                            "action",
                            "login",
                            "why",
                            reason,
                            "more",
                            Integer.toString(suppressed.getAsInt())));
        }
    }

    /// Audits failures of the OIDC mechanism.
    void onOidcFailure(@Observes AuthenticationFailureEvent event) {
        if (event.getEventProperties().get(RoutingContext.class.getName()) instanceof RoutingContext exchange) {
            authenticationFailed(exchange, "The OIDC token is invalid or has expired");
        }
    }

    /// Returns the client address from the `Forwarded` header, which the monitor sets when it proxies a request.
    /// The value is not verified.
    private static Optional<String> clientOf(RoutingContext exchange) {
        return Optional.ofNullable(exchange.request().getHeader("Forwarded"))
                .map(FORWARDED::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1));
    }

    private static String addressOf(RoutingContext exchange) {
        return exchange.request().remoteAddress() == null
                ? "unknown"
                : exchange.request().remoteAddress().hostAddress();
    }
}
