package io.pgbaton.service.login;

import io.pgbaton.service.access.Caller;
import io.pgbaton.service.problem.Problem;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Web UI sessions.
///
/// - `POST /api/v1/session` with `{"token":"…"}` sets an `HttpOnly`, `SameSite=Strict` cookie.
/// - `DELETE /api/v1/session` clears the cookie.
/// - `GET /api/v1/session` returns the current user.
/// - `POST /api/v1/session/link` exchanges a bearer token for a single-use login code.
/// - `/login/oidc` redirects to the OIDC provider.
@ApplicationScoped
class SessionEndpoint {

    static final String PATH = "/api/v1/session";

    private static final String LINK = PATH + "/link";
    private static final String OIDC_PATH = "/login/oidc";
    private static final String OIDC_COOKIE_PREFIX = "q_session";
    private static final long MAX_BODY_BYTES = 16_384;
    private static final Duration MAX_COOKIE_AGE = Duration.ofDays(400);

    private final CallerAuthenticator logins;
    private final AccessAudit audit;
    private final LoginCodes codes = new LoginCodes();

    SessionEndpoint(CallerAuthenticator logins, AccessAudit audit) {
        this.logins = logins;
        this.audit = audit;
    }

    void register(@Observes Router router) {
        router.post(PATH)
                .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                .handler(this::logIn);
        router.post(LINK).handler(this::createLoginLink);
        router.get(PATH).handler(this::describeSession);
        router.delete(PATH).handler(this::end);
        router.get(OIDC_PATH).handler(this::redirectToOidc);
    }

    private void logIn(RoutingContext exchange) {
        String code = stringField(exchange, "code");
        String token = code == null
                ? stringField(exchange, "token")
                : codes.redeem(code, System.nanoTime()).orElse("");
        if (token == null) {
            reject(exchange, 400, "The request body must contain a token: {\"token\":\"…\"}");
            return;
        }
        if (code != null && token.isEmpty()) {
            reject(
                    exchange,
                    "This login link has already been used or has expired. Run `pgbaton token link` to create a new one");
            return;
        }
        switch (logins.ofToken(token)) {
            case LoginResult.Accepted(Caller caller) -> {
                exchange.response().addCookie(cookie(exchange, token, caller.until()));
                respond(exchange, 200, toJson(caller));
            }
            case LoginResult.Rejected(String reason) -> reject(exchange, reason);
            case LoginResult.None _ ->
                reject(exchange, "This is not a token of this fleet. Run `pgbaton token create` to create one");
        }
    }

    /// Requires a bearer token rather than a cookie, so that a script in the web UI cannot create login links.
    private void createLoginLink(RoutingContext exchange) {
        Optional<String> token = CallerAuthenticator.bearer(exchange.request())
                .filter(sent -> logins.ofToken(sent) instanceof LoginResult.Accepted);
        if (token.isEmpty()) {
            respond(
                    exchange,
                    409,
                    JsonObject.of(
                            "error",
                            logins.isEnabled()
                                    ? "A login link requires a bearer token. Run `pgbaton token create` to create one"
                                    : "Authentication is disabled. Open the web UI without a login link"));
            return;
        }
        String code = codes.issue(token.get(), System.nanoTime());
        respond(exchange, 200, JsonObject.of("code", code, "seconds", LoginCodes.LIFETIME.toSeconds()));
    }

    private static @Nullable String stringField(RoutingContext exchange, String name) {
        Buffer sent = exchange.body().buffer();
        try {
            // valid JSON may also be a number or an array
            return sent != null
                            && Json.decodeValue(sent) instanceof JsonObject body
                            && body.getValue(name) instanceof String text
                    ? text.strip()
                    : null;
        } catch (DecodeException e) {
            return null;
        }
    }

    private void reject(RoutingContext exchange, String reason) {
        audit.authenticationFailed(exchange, reason);
        reject(exchange, 401, reason);
    }

    private static void reject(RoutingContext exchange, int status, String reason) {
        exchange.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        Problem.of(status, reason).end(exchange.response());
    }

    private static Cookie cookie(RoutingContext exchange, String value, Instant end) {
        Duration remaining = Duration.between(Instant.now(), end);
        return Cookie.cookie(CallerAuthenticator.COOKIE, value)
                .setPath("/")
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.STRICT)
                .setSecure(exchange.request().isSSL())
                .setMaxAge(Math.clamp(remaining.toSeconds(), 0, MAX_COOKIE_AGE.toSeconds()));
    }

    private void describeSession(RoutingContext exchange) {
        Caller caller = exchange.get(LoginMechanism.CALLER);
        if (caller == null && logins.isEnabled()) {
            reject(exchange, 401, "Not logged in");
            return;
        }
        respond(exchange, 200, toJson(caller == null ? Caller.ANONYMOUS : caller));
    }

    private static JsonObject toJson(Caller caller) {
        return JsonObject.of("name", caller.name(), "rights", caller.rights());
    }

    private void end(RoutingContext exchange) {
        exchange.response().addCookie(cookie(exchange, "", Instant.EPOCH));
        List<String> oidcCookies = exchange.request().cookies().stream()
                .map(Cookie::getName)
                .filter(name -> name.startsWith(OIDC_COOKIE_PREFIX))
                .toList();
        oidcCookies.forEach(name -> exchange.response()
                .addCookie(Cookie.cookie(name, "").setPath("/").setMaxAge(0)));
        respond(exchange, 200, new JsonObject());
    }

    /// The provider redirects back to this route after a successful login.
    private void redirectToOidc(RoutingContext exchange) {
        if (exchange.get(LoginMechanism.CALLER) != null || !logins.hasProvider()) {
            exchange.response()
                    .setStatusCode(303)
                    .putHeader(HttpHeaders.LOCATION, "/")
                    .end();
            return;
        }
        HttpAuthenticator authenticator = exchange.get(HttpAuthenticator.class.getName());
        Objects.requireNonNull(authenticator, "Quarkus authentication runs before this handler")
                .sendChallenge(exchange)
                .subscribe()
                .with(
                        _ -> {
                            if (!exchange.response().ended()) {
                                exchange.response().end();
                            }
                        },
                        exchange::fail);
    }

    private static void respond(RoutingContext exchange, int status, JsonObject body) {
        exchange.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(body.encode());
    }
}
