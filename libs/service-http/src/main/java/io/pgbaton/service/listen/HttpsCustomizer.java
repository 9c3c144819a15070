package io.pgbaton.service.listen;

import io.pgbaton.service.SecurityConfig;
import io.pgbaton.service.ServiceCredentials;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Configures HTTPS with the service's certificate, including renewed ones, and requests an optional client
/// certificate. A certificate configured in Quarkus takes precedence, because browsers may trust its CA.
@ApplicationScoped
public class HttpsCustomizer implements HttpServerOptionsCustomizer {

    private final ServiceCredentials credentials;
    private final boolean enabled;

    HttpsCustomizer(
            SecurityConfig config,
            ServiceCredentials credentials,
            @ConfigProperty(name = "quarkus.http.host") String host) {
        this.credentials = credentials;
        this.enabled = Exposure.wantsTls(config.https(), credentials.own().isPresent(), host);
    }

    @Override
    public void customizeHttpsServer(HttpServerOptions options) {
        if (!enabled) {
            return;
        }
        credentials.own().ifPresent(own -> {
            if (options.getKeyCertOptions() == null) {
                options.setKeyCertOptions(KeyCertOptions.wrap(own.keyManager()));
            }
            options.setTrustOptions(TrustOptions.wrap(own.trustManager())).setClientAuth(ClientAuth.REQUEST);
        });
    }
}
