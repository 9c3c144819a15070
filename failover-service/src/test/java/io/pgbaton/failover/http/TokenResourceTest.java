package io.pgbaton.failover.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.service.access.Caller;
import io.pgbaton.service.login.CurrentCaller;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Exchanges a user's client certificate for a token, for clients that cannot present the certificate.
class TokenResourceTest {

    private static final List<Grant> GRANTS = List.of(new Grant(AccessRole.OPERATOR, "orders-*"));
    private final Instant soon = Instant.now().plus(Duration.ofHours(1));

    @TempDir
    private Path path;

    private TokenResource resource;

    @BeforeEach
    void createCa() {
        CaDirectory directory = new CaDirectory(path.resolve("authority"));
        CertificateAuthority.create(directory, "prod", InstantSource.system())
                .issue(
                        new Identity.Service("prod", Identity.Kind.MONITOR, "m1"),
                        KeyPairs.forTls().getPublic(),
                        List.of("m1.example.org", "localhost"),
                        Duration.ofDays(1));
        resource = resource(Optional.of(directory));
    }

    private static TokenResource resource(Optional<CaDirectory> directory) {
        return new TokenResource(
                new LocalCertificateAuthority(directory, (_, _, _, _) -> {}), CurrentCaller.anonymous());
    }

    private Caller alice(String proof) {
        return new Caller("alice", GRANTS, proof, soon);
    }

    private static String body(Response response) {
        return new String((byte[]) response.getEntity(), StandardCharsets.UTF_8);
    }

    @Test
    void tokenExpiresNoLaterThanCertificate() {
        Response response = resource.token(alice("certificate 4f2a"));
        assertThat(response.getStatus()).as(body(response)).isEqualTo(200);
        Instant until = Instant.parse(body(response).replaceFirst("(?s).*\"until\":\"([^\"]+)\".*", "$1"));
        assertThat(until).isEqualTo(soon);
    }

    /// Otherwise a token could be renewed indefinitely.
    @ParameterizedTest
    @ValueSource(strings = {"token 4f2a", "provider", "no login"})
    void refusesTokenForOtherCredentials(String proof) {
        assertThat(resource.token(alice(proof)).getStatus()).isEqualTo(403);
        assertThat(resource.token().getStatus()).isEqualTo(403);
    }

    @Test
    void redirectsBrowserToMonitor() {
        Response back = resource.redirectWithToken(alice("certificate 4f2a"), "https://m1.example.org:8742");
        assertThat(back.getStatus()).isEqualTo(303);
        assertThat(back.getHeaderString("Cache-Control")).isEqualTo("no-store");
        assertThat(back.getLocation().toString()).startsWith("https://m1.example.org:8742/login#token=ey");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://evil.example",
                "https://m1.example.org.evil.example",
                "https://m1.example.org@evil.example",
                "http://m1.example.org",
                "https://localhost:8742",
                "//m1.example.org",
                "javascript:alert(1)",
                "https://m1.example.org\\@evil.example",
                ""
            })
    void refusesRedirectToOtherAddresses(String page) {
        Response refused = resource.redirectWithToken(alice("certificate 4f2a"), page);
        assertThat(refused.getStatus()).isEqualTo(400);
        assertThat(refused.getLocation()).isNull();
    }

    @Test
    void reportsMissingCa() {
        assertThat(body(resource(Optional.empty()).token(alice("certificate 4f2a"))))
                .contains("pgbaton.security.authority is not set");
    }
}
