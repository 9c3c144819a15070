package io.pgbaton.service.login;

import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.service.SecurityConfig;
import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.access.Caller;
import io.pgbaton.service.access.CommandLabels;
import io.quarkus.arc.DefaultBean;
import io.quarkus.oidc.IdTokenCredential;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// The ways in which a caller proves who he is: a token, the cookie of a page that was given one, a client
/// certificate, or a provider of logins (OpenID Connect, which Quarkus speaks).
@ApplicationScoped
public class CallerLogin {

    /// Holds the token itself: so any instance of a service knows it, and what ends the token ends the session.
    static final String COOKIE = "pgbaton_session";

    private static final String NAMELESS = "(no name)";
    /// Where Quarkus notes `exp` of a provider's token, in seconds since 1970.
    private static final String TOKEN_END = "quarkus.identity.expire-time";
    private static final String BEARER = "Bearer ";

    private final boolean isOn;
    private final boolean hasProvider;
    private final Optional<LiveCredentials> own;
    private final Optional<TokenReader> tokens;
    private final RoleGrants roles;
    private final CommandLabels labels;
    private final InstantSource clock = InstantSource.system();

    CallerLogin(
            SecurityConfig config,
            ServiceCredentials credentials,
            CommandLabels labels,
            @ConfigProperty(name = "quarkus.oidc.auth-server-url") Optional<String> provider) {
        this.own = credentials.own();
        this.tokens = own.map(known -> new TokenReader(known, clock));
        this.labels = labels;
        this.hasProvider = provider.isPresent();
        boolean isPossible = own.isPresent() || hasProvider;
        this.isOn = isPossible && config.login() != SecurityConfig.Choice.OFF;
        if (!isPossible && config.login() == SecurityConfig.Choice.ON) {
            throw new ConfigurationException(
                    "pgbaton.security.login=on, and nobody could log in: set"
                            + " pgbaton.security.credentials (`pgbaton security init` makes them) or quarkus.oidc.auth-server-url");
        }
        try {
            this.roles = RoleGrants.parse(config.roles());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(e.getMessage());
        }
    }

    @Produces
    @DefaultBean
    static CommandLabels withoutClusters() {
        return CommandLabels.NONE;
    }

    /// The same one, whose grants find clusters by their labels, too.
    Caller amongClusters(Caller caller) {
        return caller.with(labels);
    }

    /// Otherwise whoever comes may do everything.
    public boolean isOn() {
        return isOn;
    }

    public boolean hasProvider() {
        return isOn && hasProvider;
    }

    /// What is sent on purpose counts before what a browser adds by itself.
    LoginResult of(HttpServerRequest request) {
        if (request.getHeader(HttpHeaders.AUTHORIZATION) != null) {
            return bearer(request).map(this::ofToken).orElseGet(LoginResult.None::new);
        }
        Cookie cookie = request.getCookie(COOKIE);
        LoginResult session = cookie == null ? new LoginResult.None() : ofToken(cookie.getValue());
        if (session instanceof LoginResult.Accepted) {
            return session;
        }
        // a session that is over keeps nobody out who shows a certificate
        LoginResult certificate = ofCertificate(request);
        return certificate instanceof LoginResult.None ? session : certificate;
    }

    /// Whether by the token or certificate that came with this request nobody would be let in any more.
    public boolean isOver(RoutingContext exchange) {
        return of(exchange.request()) instanceof LoginResult.Rejected;
    }

    /// By what another service can see for itself who asks: the token that came with the request, that of the page's
    /// session, or the provider's. Empty for who proved it by something that is good for one connection.
    public Optional<String> proofFor(RoutingContext exchange) {
        HttpServerRequest request = exchange.request();
        if (request.getHeader(HttpHeaders.AUTHORIZATION) != null) {
            return bearer(request);
        }
        return Optional.ofNullable(request.getCookie(COOKIE))
                .map(Cookie::getValue)
                .filter(token -> ofToken(token) instanceof LoginResult.Accepted)
                .or(() -> exchange.user() instanceof QuarkusHttpUser user
                        ? Optional.ofNullable(user.getSecurityIdentity().getCredential(IdTokenCredential.class))
                                .map(IdTokenCredential::getToken)
                        : Optional.empty());
    }

    /// What is sent on purpose.
    static Optional<String> bearer(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> header.substring(BEARER.length()).strip());
    }

    LoginResult ofToken(String token) {
        return tokens.map(reader -> reader.read(token)).orElseGet(LoginResult.None::new);
    }

    private LoginResult ofCertificate(HttpServerRequest request) {
        if (own.isEmpty() || !request.isSSL()) {
            return new LoginResult.None();
        }
        try {
            return request.sslSession().getPeerCertificates()[0] instanceof X509Certificate shown
                    ? PersonCertificate.read(shown, own.get().current(), clock.instant())
                    : new LoginResult.None();
        } catch (SSLPeerUnverifiedException e) {
            return new LoginResult.None();
        }
    }

    /// Somebody whom the provider knows; without a role that means something here he may nothing. Without a name he
    /// would be taken for who comes where nobody has to log in, and who may do everything.
    Caller ofProvider(SecurityIdentity identity) {
        String name = identity.getPrincipal().getName();
        return new Caller(
                name == null || name.isBlank() ? NAMELESS : name,
                roles.of(identity.getRoles()),
                "provider",
                identity.getAttribute(TOKEN_END) instanceof Number seconds
                        ? Instant.ofEpochSecond(seconds.longValue())
                        : Instant.MAX);
    }
}
