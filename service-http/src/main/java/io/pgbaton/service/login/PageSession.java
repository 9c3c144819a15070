package io.pgbaton.service.login;

import io.pgbaton.service.access.Caller;
import io.pgbaton.service.login.link.LoginCodes;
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
class PageSession {

    static final String PATH = "/api/v1/session";

    private static final String LINK = PATH + "/link";
    private static final String AT_PROVIDER = "/login/oidc";
    private static final String PROVIDERS_COOKIES = "q_session";
    private static final long MOST_BYTES = 16_384;
    private static final Duration LONGEST = Duration.ofDays(400);

    private final CallerLogin logins;
    private final AccessAudit audit;
    private final LoginCodes codes = new LoginCodes();

    PageSession(CallerLogin logins, AccessAudit audit) {
        this.logins = logins;
        this.audit = audit;
    }

    void register(@Observes Router router) {
        router.post(PATH)
                .handler(BodyHandler.create(false).setBodyLimit(MOST_BYTES))
                .handler(this::begin);
        router.post(LINK).handler(this::lend);
        router.get(PATH).handler(this::tell);
        router.delete(PATH).handler(this::end);
        router.get(AT_PROVIDER).handler(this::toProvider);
    }

    private void begin(RoutingContext exchange) {
        String code = textIn(exchange, "code");
        String token = code == null
                ? textIn(exchange, "token")
                : codes.take(code, System.nanoTime()).orElse("");
        if (token == null) {
            refuse(exchange, 400, "The request body must contain a token: {\"token\":\"…\"}");
            return;
        }
        if (code != null && token.isEmpty()) {
            refuse(exchange, "This login link has already been used or has expired. Run `pgbaton token link` to create a new one");
            return;
        }
        switch (logins.ofToken(token)) {
            case LoginResult.Accepted(Caller caller) -> {
                exchange.response().addCookie(cookie(exchange, token, caller.until()));
                answer(exchange, 200, described(caller));
            }
            case LoginResult.Rejected(String why) -> refuse(exchange, why);
            case LoginResult.None _ ->
                refuse(exchange, "This is not a token of this fleet. Run `pgbaton token create` to create one");
        }
    }

    /// Requires a bearer token rather than a cookie, so that a script in the web UI cannot create login links.
    private void lend(RoutingContext exchange) {
        Optional<String> token = CallerLogin.bearer(exchange.request())
                .filter(sent -> logins.ofToken(sent) instanceof LoginResult.Accepted);
        if (token.isEmpty()) {
            answer(
                    exchange,
                    409,
                    JsonObject.of(
                            "error",
                            logins.isOn()
                                    ? "A login link requires a bearer token. Run `pgbaton token create` to create one"
                                    : "Authentication is disabled. Open the web UI without a login link"));
            return;
        }
        String code = codes.lend(token.get(), System.nanoTime());
        answer(exchange, 200, JsonObject.of("code", code, "seconds", LoginCodes.LIFE.toSeconds()));
    }

    private static @Nullable String textIn(RoutingContext exchange, String name) {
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

    private void refuse(RoutingContext exchange, String why) {
        audit.loginRefused(exchange, why);
        refuse(exchange, 401, why);
    }

    private static void refuse(RoutingContext exchange, int status, String why) {
        exchange.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        Problem.of(status, why).end(exchange.response());
    }

    private static Cookie cookie(RoutingContext exchange, String value, Instant end) {
        Duration left = Duration.between(Instant.now(), end);
        return Cookie.cookie(CallerLogin.COOKIE, value)
                .setPath("/")
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.STRICT)
                .setSecure(exchange.request().isSSL())
                .setMaxAge(Math.clamp(left.toSeconds(), 0, LONGEST.toSeconds()));
    }

    private void tell(RoutingContext exchange) {
        Caller caller = exchange.get(LoginMechanism.CALLER);
        if (caller == null && logins.isOn()) {
            refuse(exchange, 401, "Not logged in");
            return;
        }
        answer(exchange, 200, described(caller == null ? Caller.ANYBODY : caller));
    }

    private static JsonObject described(Caller caller) {
        return JsonObject.of("name", caller.name(), "rights", caller.rights());
    }

    private void end(RoutingContext exchange) {
        exchange.response().addCookie(cookie(exchange, "", Instant.EPOCH));
        List<String> theirs = exchange.request().cookies().stream()
                .map(Cookie::getName)
                .filter(name -> name.startsWith(PROVIDERS_COOKIES))
                .toList();
        theirs.forEach(name -> exchange.response()
                .addCookie(Cookie.cookie(name, "").setPath("/").setMaxAge(0)));
        answer(exchange, 200, new JsonObject());
    }

    /// The provider redirects back to this route after a successful login.
    private void toProvider(RoutingContext exchange) {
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

    private static void answer(RoutingContext exchange, int status, JsonObject body) {
        exchange.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(body.encode());
    }
}
