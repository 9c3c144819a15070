package io.pgbaton.monitor.api;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.fleet.process.TestDirectories;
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

    private static final String DIRECTORY = "pgbaton.test.authority";
    private static final Identity MONITOR = new Identity.Service("test", Identity.Kind.MONITOR, "m1");
    private static final Duration VALIDITY = Duration.ofDays(1);

    @Override
    public Map<String, String> start() {
        Path directory = TestDirectories.temporary("login");
        System.setProperty(DIRECTORY, directory.toString());
        CertificateAuthority authority =
                CertificateAuthority.create(authorityIn(directory), "test", InstantSource.system());
        CredentialsDirectory monitorCredentials = new CredentialsWriter(authority, VALIDITY)
                .write(MONITOR, List.of("localhost", "127.0.0.1"), directory.resolve("monitor"));
        try {
            PemFile.write(monitorCredentials.issuer(), ISSUER + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Map.of(
                // Use the echo service for the notifier too.
                "pgbaton.notifier.url",
                "${pgbaton.failover.url}",
                "pgbaton.security.credentials",
                monitorCredentials.path().toString(),
                "pgbaton.security.https",
                "on",
                "pgbaton.security.signatures",
                "off",
                "pgbaton.kafka.security.protocol",
                "PLAINTEXT");
    }

    private static CaDirectory authorityIn(Path directory) {
        return new CaDirectory(directory.resolve("authority"));
    }

    private static Path directory() {
        return Path.of(System.getProperty(DIRECTORY));
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.open(authorityIn(directory()), InstantSource.system());
    }

    /// Returns a TLS context with a user's client certificate.
    static SSLContext userTls(String name, String role, String clusters) {
        CredentialsDirectory credentials = new CredentialsWriter(authority(), VALIDITY)
                .write(
                        new Identity.Person("test", name, role, clusters),
                        List.of(),
                        directory().resolve(name));
        return new LiveCredentials(credentials).context();
    }

    /// Revokes the certificate of `name` and installs the new CRL in the service.
    static void revoke(String name) throws IOException {
        CredentialsDirectory credentials = new CredentialsDirectory(directory().resolve(name));
        authority()
                .revoke(List.of(PemFile.certificates(credentials.certificate())
                        .getFirst()
                        .getSerialNumber()));
        PemFile.write(
                new CredentialsDirectory(directory().resolve("monitor")).revoked(),
                Files.readString(authorityIn(directory()).revoked()));
    }

    /// Returns a TLS context without a client certificate.
    static SSLContext anonymousTls() throws GeneralSecurityException {
        TrustedAuthorities trusted = new TrustedAuthorities(
                PemFile.certificates(authorityIn(directory()).certificates()), List.of());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {trusted.forTls()}, null);
        return tls;
    }

    static String token(String name, String role, String clusters) throws JoseException {
        KeyPair key = KeyPairs.forTls();
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        token.setCertificateChainHeaderValue(
                authority().issue(new Identity.Server("test", "tokens"), key.getPublic(), List.of(), VALIDITY));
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
        TestDirectories.delete(directory());
    }
}
