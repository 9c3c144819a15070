package io.pgbaton.failover.http;

import io.pgbaton.authority.TokenIssuer.IssuedToken;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.service.access.Caller;
import io.pgbaton.service.login.CurrentCaller;
import io.pgbaton.service.problem.Problem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Exchanges a user's client certificate for a login token with the same permissions. The monitor calls other
/// services on behalf of users, and it can forward a token but not a client certificate.
@Path("/api/v1")
@RunOnVirtualThread
public class TokenResource {

    private static final Duration MAX_TOKEN_LIFETIME = Duration.ofHours(8);

    private final LocalCertificateAuthority authority;
    private final CurrentCaller caller;

    TokenResource(LocalCertificateAuthority authority, CurrentCaller caller) {
        this.authority = authority;
        this.caller = caller;
    }

    /// Returns the token to an API client: `{"token":"…","until":"…"}`.
    @POST
    @Path("/credentials/token")
    @Consumes(MediaType.WILDCARD)
    public Response token() {
        return token(caller.get());
    }

    Response token(Caller who) {
        return exchange(
                who,
                issued -> Response.ok(
                                JsonCodec.write(Map.of(
                                        "token",
                                        issued.text(),
                                        "until",
                                        issued.until().toString())),
                                MediaType.APPLICATION_JSON)
                        .build());
    }

    /// Redirects a browser back to the monitor at `page`, and to no other site. The token is in the URL fragment,
    /// which browsers do not send to servers.
    @GET
    @Path("/credentials/token")
    public Response redirectWithToken(@QueryParam("page") @Nullable String page) {
        return redirectWithToken(caller.get(), page);
    }

    Response redirectWithToken(Caller who, @Nullable String page) {
        Optional<URI> monitor = Optional.ofNullable(page).flatMap(this::loginUri);
        if (monitor.isEmpty()) {
            return Problem.of(
                            400,
                            "The page parameter must be the https:// address of one of this fleet's monitors, with a host name from its certificate"
                                    + " (`pgbaton security issue service/monitor/NAME --hosts HOST`)")
                    .response();
        }
        return exchange(
                who,
                issued -> Response.seeOther(URI.create(monitor.get() + "#token=" + issued.text()))
                        .header(HttpHeaders.CACHE_CONTROL, "no-store")
                        .build());
    }

    private Optional<URI> loginUri(String page) {
        try {
            URI uri = new URI(page);
            return "https".equals(uri.getScheme()) && uri.getHost() != null && authority.isMonitor(uri.getHost())
                    ? Optional.of(new URI("https", null, uri.getHost(), uri.getPort(), "/login", null, null))
                    : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private Response exchange(Caller who, Function<IssuedToken, Response> toResponse) {
        Optional<String> certificate = who.certificate();
        if (certificate.isEmpty() || !who.until().isAfter(Instant.now())) {
            return Problem.of(403, "This route requires a user's client certificate and no other credentials")
                    .response();
        }
        try {
            return authority
                    .tokens()
                    .map(issuer -> toResponse.apply(issuer.exchange(
                            certificate.get(), who.name(), who.grants().getFirst(), MAX_TOKEN_LIFETIME, who.until())))
                    .orElseGet(() -> Problem.of(
                                    404,
                                    "This failover service does not issue tokens: pgbaton.security.authority is not set")
                            .response());
        } catch (CredentialsException e) {
            return Problem.of(503, String.valueOf(e.getMessage())).response();
        }
    }
}
