package io.pgbaton.monitor.proxy;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.problem.Problem;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;

/// Redirects a browser with a client certificate to the failover service that holds the CA. That service verifies
/// the certificate and redirects back with a token, which the monitor can forward.
@ApplicationScoped
class CertificateExchange {

    static final String PATH = "/login/certificate";

    private final ServiceCredentials credentials;

    CertificateExchange(ServiceCredentials credentials) {
        this.credentials = credentials;
    }

    void register(@Observes Router router) {
        router.get(PATH).blockingHandler(this::redirect);
    }

    private void redirect(RoutingContext context) {
        Optional<String> issuer =
                credentials.own().map(LiveCredentials::directory).flatMap(CertificateExchange::issuer);
        String host = context.request().getHeader(HttpHeaders.HOST);
        if (issuer.isEmpty() || host == null || !context.request().isSSL()) {
            Problem.of(503, "this monitor has no token issuer configured; create a token with `pgbaton token create`")
                    .end(context.response());
            return;
        }
        String page = URLEncoder.encode("https://" + host, StandardCharsets.UTF_8);
        context.response()
                .setStatusCode(303)
                .putHeader(HttpHeaders.LOCATION, issuer.get() + "/api/v1/credentials/token?page=" + page)
                .end();
    }

    /// Returns the issuer's first address.
    private static Optional<String> issuer(CredentialsDirectory folder) {
        try {
            return Optional.of(Files.readString(folder.issuer())
                            .strip()
                            .split(",", 2)[0]
                            .replaceFirst("/+$", ""))
                    .filter(address -> address.startsWith("https://"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
