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

/// Authenticates callers by bearer token, session cookie, client certificate or OpenID Connect (OIDC). Quarkus
/// implements the OIDC flow.
@ApplicationScoped
public class CallerAuthenticator {

    /// The cookie contains the token itself, so every instance accepts it and the session ends when the token
    /// expires or is revoked.
    static final String COOKIE = "pgbaton_session";

    private static final String UNNAMED = "(no name)";
    /// The attribute in which Quarkus stores the `exp` claim of an OIDC token, in epoch seconds.
    private static final String TOKEN_EXPIRY_ATTRIBUTE = "quarkus.identity.expire-time";
    private static final String BEARER = "Bearer ";

    private final boolean isEnabled;
    private final boolean hasProvider;
    private final Optional<LiveCredentials> own;
    private final Optional<TokenVerifier> tokens;
    private final RoleGrants roles;
    private final CommandLabels labels;
    private final InstantSource clock = InstantSource.system();

    CallerAuthenticator(
            SecurityConfig config,
            ServiceCredentials credentials,
            CommandLabels labels,
            @ConfigProperty(name = "quarkus.oidc.auth-server-url") Optional<String> provider) {
        this.own = credentials.own();
        this.tokens = own.map(known -> new TokenVerifier(known, clock));
        this.labels = labels;
        this.hasProvider = provider.isPresent();
        boolean isPossible = own.isPresent() || hasProvider;
        this.isEnabled = isPossible && config.login() != SecurityConfig.Choice.OFF;
        if (!isPossible && config.login() == SecurityConfig.Choice.ON) {
            throw new ConfigurationException(
                    "pgbaton.security.login=on requires an authentication method. Set"
                            + " pgbaton.security.credentials (created by `pgbaton security init`) or quarkus.oidc.auth-server-url");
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

    /// Returns a copy of the caller whose grants also match clusters by label.
    Caller withClusterLabels(Caller caller) {
        return caller.with(labels);
    }

    /// Whether authentication is enabled. If it is not, every caller has all permissions.
    public boolean isEnabled() {
        return isEnabled;
    }

    public boolean hasProvider() {
        return isEnabled && hasProvider;
    }

    /// The `Authorization` header takes precedence over credentials that a browser adds automatically.
    LoginResult of(HttpServerRequest request) {
        if (request.getHeader(HttpHeaders.AUTHORIZATION) != null) {
            return bearer(request).map(this::ofToken).orElseGet(LoginResult.None::new);
        }
        Cookie cookie = request.getCookie(COOKIE);
        LoginResult session = cookie == null ? new LoginResult.None() : ofToken(cookie.getValue());
        if (session instanceof LoginResult.Accepted) {
            return session;
        }
        // an expired session must not lock out a caller with a valid certificate
        LoginResult certificate = ofCertificate(request);
        return certificate instanceof LoginResult.None ? session : certificate;
    }

    /// Whether the token or certificate of this request would now be rejected.
    public boolean isNoLongerValid(RoutingContext exchange) {
        return of(exchange.request()) instanceof LoginResult.Rejected;
    }

    /// Returns a token with which another service can authenticate the same caller: the bearer token, the session
    /// token or the OIDC ID token. Empty for a client certificate, which is valid only for its own connection.
    public Optional<String> forwardableToken(RoutingContext exchange) {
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

    /// Returns the bearer token from the `Authorization` header.
    static Optional<String> bearer(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> header.substring(BEARER.length()).strip());
    }

    LoginResult ofToken(String token) {
        return tokens.map(reader -> reader.verify(token)).orElseGet(LoginResult.None::new);
    }

    private LoginResult ofCertificate(HttpServerRequest request) {
        if (own.isEmpty() || !request.isSSL()) {
            return new LoginResult.None();
        }
        try {
            return request.sslSession().getPeerCertificates()[0] instanceof X509Certificate presented
                    ? UserCertificate.read(presented, own.get().current(), clock.instant())
                    : new LoginResult.None();
        } catch (SSLPeerUnverifiedException e) {
            return new LoginResult.None();
        }
    }

    /// Returns the caller for an OIDC identity. A user without a mapped role has no permissions. A blank name is
    /// replaced, because it would otherwise be mistaken for the anonymous caller, which has all permissions.
    Caller ofProvider(SecurityIdentity identity) {
        String name = identity.getPrincipal().getName();
        return new Caller(
                name == null || name.isBlank() ? UNNAMED : name,
                roles.of(identity.getRoles()),
                "provider",
                identity.getAttribute(TOKEN_EXPIRY_ATTRIBUTE) instanceof Number seconds
                        ? Instant.ofEpochSecond(seconds.longValue())
                        : Instant.MAX);
    }
}
