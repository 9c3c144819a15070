package io.pgbaton.service.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.KeyPairs;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenVerifierTest {

    private static final InstantSource CLOCK = InstantSource.system();

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init")
    private CertificateAuthority authority;

    @BeforeEach
    void createCa() {
        authority = CertificateAuthority.create(new CaDirectory(directory.resolve("authority")), "prod", CLOCK);
    }

    private LiveCredentials monitor() {
        CredentialsDirectory own = new CredentialsWriter(authority, CredentialsWriter.DEFAULT_VALIDITY)
                .write(
                        new Identity.Service("prod", Identity.Kind.MONITOR, "s1"),
                        List.of("localhost"),
                        directory.resolve("monitor"));
        return new LiveCredentials(own);
    }

    private LoginResult read(String token) {
        return new TokenVerifier(monitor(), CLOCK).verify(token);
    }

    private void assertRejected(String token, String why) {
        assertThat(read(token))
                .isInstanceOfSatisfying(
                        LoginResult.Rejected.class,
                        rejected -> assertThat(rejected.why())
                                .contains(why)
                                .doesNotContain(token.substring(token.lastIndexOf('.'))));
    }

    @Test
    void acceptsValidTokenWithItsNameAndGrants() {
        assertThat(read(TestToken.by(authority, "prod").serialize()))
                .isInstanceOfSatisfying(LoginResult.Accepted.class, accepted -> {
                    assertThat(accepted.caller().name()).isEqualTo("alice");
                    assertThat(accepted.caller().grants()).containsExactly(new Grant(AccessRole.OPERATOR, "orders-*"));
                    assertThat(accepted.caller().proof()).isEqualTo("token 1f2e3d");
                });
    }

    @Test
    void rejectsExpiredTokenAndTokenWithoutExpiry() {
        assertRejected(TestToken.by(authority, "prod").expired().serialize(), "expired at");
        assertRejected(
                TestToken.signedAs(authority, new Identity.Server("prod", "tokens"))
                        .with("iss", "prod")
                        .with("sub", "alice")
                        .with("role", "admin")
                        .with("clusters", "*")
                        .with("jti", "1")
                        .serialize(),
                "expired at 1970");
    }

    @Test
    void rejectsRevokedToken() {
        String token = TestToken.by(authority, "prod").serialize();
        authority.revoke(List.of(new BigInteger("1f2e3d", 16)));
        assertRejected(token, "alice is revoked");
    }

    @Test
    void cachedSignatureBypassesNeitherTamperingNorExpiryChecks() {
        AtomicReference<Instant> now = new AtomicReference<>(CLOCK.instant());
        TokenVerifier reader = new TokenVerifier(monitor(), now::get);
        String token = TestToken.by(authority, "prod").serialize();
        String[] parts = token.split("\\.", -1);
        String[] bobs =
                TestToken.by(authority, "prod").with("sub", "bob").serialize().split("\\.", -1);
        assertThat(reader.verify(token)).isInstanceOf(LoginResult.Accepted.class);

        for (int again = 0; again < 2; again++) {
            assertThat(reader.verify(parts[0] + "." + bobs[1] + "." + parts[2]))
                    .isEqualTo(new LoginResult.Rejected(
                            "The token is not valid: its signature does not match its contents"));
        }
        assertThat(reader.verify(token)).isInstanceOf(LoginResult.Accepted.class);
        now.set(now.get().plus(Duration.ofHours(2)));
        assertThat(reader.verify(token))
                .isInstanceOfSatisfying(
                        LoginResult.Rejected.class,
                        rejected -> assertThat(rejected.why()).contains("of alice expired at"));
    }

    @Test
    void rejectsTokenOfRevokedIssuer() {
        TestToken token = TestToken.by(authority, "prod");
        authority.revoke(List.of(token.certificate().getSerialNumber()));
        assertRejected(token.serialize(), "its signing certificate was rejected because it is revoked");
    }

    @Test
    void rejectsTamperedToken() {
        String[] parts = TestToken.by(authority, "prod").serialize().split("\\.");
        String more = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8)
                .replace("operator", "admin");
        parts[1] = Base64.getUrlEncoder().withoutPadding().encodeToString(more.getBytes(StandardCharsets.UTF_8));
        assertRejected(String.join(".", parts), "its signature does not match its contents");
    }

    @Test
    void rejectsTokensOfAnotherFleet() {
        CertificateAuthority other =
                CertificateAuthority.create(new CaDirectory(directory.resolve("other")), "prod", CLOCK);
        assertRejected(TestToken.by(other, "prod").serialize(), "it was not issued by this fleet's CA");
        CertificateAuthority test =
                CertificateAuthority.create(new CaDirectory(directory.resolve("test")), "test", CLOCK);
        assertRejected(TestToken.by(test, "test").serialize(), "may not issue tokens for prod");
        assertRejected(TestToken.by(authority, "test").serialize(), "no valid user name or role for this fleet");
    }

    @Test
    void rejectsTokensSignedByOtherFleetCertificates() {
        TestToken good = TestToken.by(authority, "prod");
        for (Identity identity : List.of(
                new Identity.Node("prod", new ClusterId("orders"), new NodeId(1)),
                new Identity.Service("prod", Identity.Kind.FAILOVER, "tokens"),
                new Identity.Person("prod", "carol", "admin", "*"),
                new Identity.Server("prod", "kafka-1"))) {
            assertRejected(
                    TestToken.signedAs(authority, identity).withClaimsOf(good).serialize(),
                    "may not issue tokens for prod");
        }
    }

    @Test
    void ignoresOidcToken() {
        assertThat(read("eyJhbGciOiJSUzI1NiIsImtpZCI6IjEifQ.e30.AAAA")).isInstanceOf(LoginResult.None.class);
        assertThat(read("not a token")).isInstanceOf(LoginResult.None.class);
        assertThat(read("")).isInstanceOf(LoginResult.None.class);
        // a token must not choose its own verification algorithm
        assertThat(read("eyJhbGciOiJub25lIn0.e30.")).isInstanceOf(LoginResult.None.class);
    }

    /// Some OIDC tokens also contain a certificate.
    @Test
    void ignoresOidcTokenWithCertificate() throws Exception {
        KeyPair key = KeyPairs.forTls();
        CertificateAuthority provider =
                CertificateAuthority.create(new CaDirectory(directory.resolve("provider")), "company", CLOCK);
        assertThat(read(new TestToken(key, provider.certificate(), Map.of()).serialize()))
                .isInstanceOf(LoginResult.None.class);
    }

    @Test
    void revokesExchangedTokenWithItsCertificate() {
        X509Certificate alices = certificate(authority, new Identity.Person("prod", "alice", "viewer", "orders-*"));
        String token = new TokenIssuer(authority)
                .exchange(
                        alices.getSerialNumber().toString(16),
                        "alice",
                        new Grant(AccessRole.VIEWER, "orders-*"),
                        Duration.ofHours(1),
                        Instant.MAX)
                .text();
        assertThat(read(token)).isInstanceOf(LoginResult.Accepted.class);
        authority.revoke(List.of(alices.getSerialNumber()));
        assertRejected(token, "alice is revoked");
    }

    private X509Certificate certificate(CertificateAuthority by, Identity identity) {
        return by.issue(identity, KeyPairs.forTls().getPublic(), List.of(), CredentialsWriter.DEFAULT_VALIDITY);
    }

    @Test
    void acceptsUserCertificateUntilRevoked() {
        X509Certificate alices = certificate(authority, new Identity.Person("prod", "alice", "viewer", "orders-*"));
        assertThat(UserCertificate.read(alices, monitor().current(), Instant.now()))
                .isInstanceOfSatisfying(
                        LoginResult.Accepted.class,
                        accepted -> assertThat(accepted.caller().rights()).isEqualTo("viewer of orders-*"));
        assertThat(UserCertificate.read(
                        certificate(authority, new Identity.Node("prod", new ClusterId("orders"), new NodeId(1))),
                        monitor().current(),
                        Instant.now()))
                .isInstanceOf(LoginResult.None.class);

        authority.revoke(List.of(alices.getSerialNumber()));
        assertThat(UserCertificate.read(alices, monitor().current(), Instant.now()))
                .isEqualTo(new LoginResult.Rejected("The certificate of alice is not valid: it is revoked"));
    }
}
