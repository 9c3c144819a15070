package io.pgbaton.monitor.api;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.FreshKeys;
import io.pgbaton.fleet.process.Folders;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/// Creates a CA and issues credentials to the service and its callers. Kafka stays unauthenticated.
public final class SecuredMonitor implements QuarkusTestResourceLifecycleManager {

    /// An address on which nothing listens.
    static final String ISSUER = "https://localhost:1";

    private static final String FOLDER = "pgbaton.test.authority";
    private static final Identity MONITOR = new Identity.Service("test", Identity.Kind.MONITOR, "m1");
    private static final Duration LIFE = Duration.ofDays(1);

    @Override
    public Map<String, String> start() {
        Path folder = Folders.temporary("login");
        System.setProperty(FOLDER, folder.toString());
        Authority authority = Authority.create(authorityIn(folder), "test", InstantSource.system());
        CredentialsFolder own = new NewCredentials(authority, LIFE)
                .write(MONITOR, List.of("localhost", "127.0.0.1"), folder.resolve("monitor"));
        try {
            PemFile.write(own.issuer(), ISSUER + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Map.of(
                // Use the echo service for the notifier too.
                "pgbaton.notifier.url",
                "${pgbaton.failover.url}",
                "pgbaton.security.credentials",
                own.path().toString(),
                "pgbaton.security.https",
                "on",
                "pgbaton.security.signatures",
                "off",
                "pgbaton.kafka.security.protocol",
                "PLAINTEXT");
    }

    private static AuthorityFolder authorityIn(Path folder) {
        return new AuthorityFolder(folder.resolve("authority"));
    }

    private static Path folder() {
        return Path.of(System.getProperty(FOLDER));
    }

    private static Authority authority() {
        return Authority.open(authorityIn(folder()), InstantSource.system());
    }

    /// Returns a TLS context with a user's client certificate.
    static SSLContext person(String name, String role, String clusters) {
        CredentialsFolder his = new NewCredentials(authority(), LIFE)
                .write(new Identity.Person("test", name, role, clusters), List.of(), folder().resolve(name));
        return new LiveCredentials(his).context();
    }

    /// Revokes the certificate of `name` and installs the new CRL in the service.
    static void revoke(String name) throws IOException {
        CredentialsFolder his = new CredentialsFolder(folder().resolve(name));
        authority()
                .revoke(List.of(
                        PemFile.certificates(his.certificate()).getFirst().getSerialNumber()));
        PemFile.write(
                new CredentialsFolder(folder().resolve("monitor")).revoked(),
                Files.readString(authorityIn(folder()).revoked()));
    }

    /// Returns a TLS context without a client certificate.
    static SSLContext nobody() throws GeneralSecurityException {
        TrustedAuthorities fleets = new TrustedAuthorities(
                PemFile.certificates(authorityIn(folder()).certificates()), List.of());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {fleets.forTls()}, null);
        return tls;
    }

    static String token(String name, String role, String clusters) throws JoseException {
        KeyPair key = FreshKeys.forTls();
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        token.setCertificateChainHeaderValue(
                authority().issue(new Identity.Server("test", "tokens"), key.getPublic(), List.of(), LIFE));
        token.setKey(key.getPrivate());
        token.setPayload(
                "{\"iss\":\"test\",\"sub\":\"%s\",\"role\":\"%s\",\"clusters\":\"%s\",\"jti\":\"1a\",\"exp\":%d}"
                        .formatted(
                                name,
                                role,
                                clusters,
                                Instant.now().plusSeconds(600).getEpochSecond()));
        return token.getCompactSerialization();
    }

    @Override
    public void stop() {
        Folders.delete(folder());
    }
}
