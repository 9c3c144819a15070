package io.pgbaton.service.login;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.service.access.AccessRequest;
import io.pgbaton.service.access.AccessTable;
import io.pgbaton.service.access.AccessVerdict;
import io.pgbaton.service.access.Caller;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Gives REST resources the caller of the current request, and makes the final authorization check once they have
/// parsed the body.
@ApplicationScoped
public class CurrentCaller {

    private final @Nullable CurrentVertxRequest request;
    private final @Nullable AccessAudit audit;

    private CurrentCaller() {
        this.request = null;
        this.audit = null;
    }

    @Inject
    CurrentCaller(CurrentVertxRequest request, AccessAudit audit) {
        this.request = request;
        this.audit = audit;
    }

    /// Returns an instance for a service with authentication disabled.
    public static CurrentCaller anonymous() {
        return new CurrentCaller();
    }

    /// Returns [Caller#ANONYMOUS] if authentication is disabled.
    public Caller get() {
        RoutingContext exchange = exchange();
        Caller known = exchange == null ? null : exchange.get(LoginMechanism.CALLER);
        return known == null ? Caller.ANONYMOUS : known;
    }

    private @Nullable RoutingContext exchange() {
        return request == null ? null : request.getCurrent();
    }

    /// Authorizes the operation in the request body. Denials are audited, and so are grants except for dry runs.
    /// `auditData` is added to the audit event.
    public AccessVerdict authorize(AccessRequest.Body body, Map<String, String> auditData) {
        Caller caller = get();
        RoutingContext exchange = exchange();
        if (!caller.isKnown() || exchange == null || audit == null) {
            return new AccessVerdict.Allowed();
        }
        AccessVerdict verdict = AccessTable.decide(
                Optional.of(caller),
                new AccessRequest(exchange.request().method().name(), exchange.normalizedPath(), body));
        String action = actionOf(body, exchange);
        switch (verdict) {
            case AccessVerdict.Refused(String reason) -> audit.denied(caller, exchange, body.cluster(), action, reason);
            case AccessVerdict.Allowed _
            when !body.dryRun() -> audit.allowed(caller, exchange, body.cluster(), action, auditData);
            case AccessVerdict.Allowed _, AccessVerdict.Hidden _, AccessVerdict.LoginNeeded _ -> {
                // nothing to audit
            }
        }
        return verdict;
    }

    /// Returns the operation as JSON, such as `{"type":"switchover","to":2}`, or else the method and path.
    private static String actionOf(AccessRequest.Body body, RoutingContext exchange) {
        if (body.wish() instanceof Request.StartOperation(Operation operation, var _)) {
            return "start operation " + operation.id() + " (clusters: " + operation.size() + "): "
                    + operation.action().describe();
        }
        if (body.wish() instanceof Request.ControlOperation control) {
            return control.signal().word() + " operation " + control.operation().id();
        }
        return body.wish() == null
                ? exchange.request().method().name() + " " + exchange.normalizedPath()
                : new String(JsonCodec.write(body.wish()), StandardCharsets.UTF_8);
    }
}
