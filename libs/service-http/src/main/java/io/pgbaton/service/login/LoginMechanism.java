package io.pgbaton.service.login;

import io.pgbaton.service.access.Caller;
import io.quarkus.security.identity.IdentityProviderManager;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.security.runtime.QuarkusPrincipal;
import io.quarkus.security.runtime.QuarkusSecurityIdentity;
import io.quarkus.vertx.http.runtime.security.ChallengeData;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticationMechanism;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;

/// Authenticates each request before the OIDC mechanism, which would treat every token as its own. Stores the
/// result in the routing context for [AccessFilter].
@ApplicationScoped
class LoginMechanism implements HttpAuthenticationMechanism {

    static final String CALLER = Caller.class.getName();
    static final String REJECTED = LoginResult.Rejected.class.getName();

    private static final int PRIORITY = 2 * DEFAULT_PRIORITY;

    private final CallerAuthenticator logins;

    LoginMechanism(CallerAuthenticator logins) {
        this.logins = logins;
    }

    @Override
    public Uni<SecurityIdentity> authenticate(RoutingContext exchange, IdentityProviderManager manager) {
        LoginResult result = logins.isEnabled() ? logins.of(exchange.request()) : new LoginResult.None();
        return switch (result) {
            case LoginResult.None _ -> Uni.createFrom().nullItem();
            case LoginResult.Accepted(Caller caller) -> {
                exchange.put(CALLER, caller);
                yield Uni.createFrom()
                        .item(QuarkusSecurityIdentity.builder()
                                .setPrincipal(new QuarkusPrincipal(caller.name()))
                                .build());
            }
            case LoginResult.Rejected(String reason) -> {
                exchange.put(REJECTED, reason);
                yield Uni.createFrom()
                        .item(QuarkusSecurityIdentity.builder()
                                .setAnonymous(true)
                                .build());
            }
        };
    }

    /// Only OIDC has a redirect challenge. [AccessFilter] responds in all other cases.
    @Override
    public Uni<ChallengeData> getChallenge(RoutingContext exchange) {
        return Uni.createFrom().nullItem();
    }

    @Override
    public int getPriority() {
        return PRIORITY;
    }
}
