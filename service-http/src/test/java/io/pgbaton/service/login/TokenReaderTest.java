package io.pgbaton.service.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.access.AccessRole;
import io.pgbaton.credentials.access.Grant;
import io.pgbaton.credentials.renewal.FreshKeys;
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

class TokenReaderTest {

    private static final InstantSource CLOCK = InstantSource.system();

    @TempDir
    Path folder;

    @SuppressWarnings("NullAway.Init")
    private Authority authority;

    @BeforeEach
    void make() {
        authority = Authority.create(new AuthorityFolder(folder.resolve("authority")), "prod", CLOCK);
    }

    private LiveCredentials monitor() {
        CredentialsFolder own = new NewCredentials(authority, NewCredentials.USUAL_LIFE)
                .write(
                        new Identity.Service("prod", Identity.Kind.MONITOR, "s1"),
                        List.of("localhost"),
                        folder.resolve("monitor"));
        return new LiveCredentials(own);
    }

    private LoginResult read(String token) {
        return new TokenReader(monitor(), CLOCK).read(token);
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
        assertThat(read(MadeToken.by(authority, "prod").written()))
                .isInstanceOfSatisfying(LoginResult.Accepted.class, accepted -> {
                    assertThat(accepted.caller().name()).isEqualTo("alice");
                    assertThat(accepted.caller().grants()).containsExactly(new Grant(AccessRole.OPERATOR, "orders-*"));
                    assertThat(accepted.caller().proof()).isEqualTo("token 1f2e3d");
                });
    }

    @Test
    void rejectsExpiredTokenAndTokenWithoutExpiry() {
        assertRejected(MadeToken.by(authority, "prod").ended().written(), "expired at");
        assertRejected(
                MadeToken.signedAs(authority, new Identity.Server("prod", "tokens"))
                        .with("iss", "prod")
                        .with("sub", "alice")
                        .with("role", "admin")
                        .with("clusters", "*")
                        .with("jti", "1")
                        .written(),
                "expired at 1970");
    }

    @Test
    void rejectsRevokedToken() {
        String token = MadeToken.by(authority, "prod").written();
        authority.revoke(List.of(new BigInteger("1f2e3d", 16)));
        assertRejected(token, "alice is revoked");
    }

    @Test
    void cachedSignatureBypassesNeitherTamperingNorExpiryChecks() {
        AtomicReference<Instant> now = new AtomicReference<>(CLOCK.instant());
        TokenReader reader = new TokenReader(monitor(), now::get);
        String token = MadeToken.by(authority, "prod").written();
        String[] parts = token.split("\\.", -1);
        String[] bobs =
                MadeToken.by(authority, "prod").with("sub", "bob").written().split("\\.", -1);
        assertThat(reader.read(token)).isInstanceOf(LoginResult.Accepted.class);

        for (int again = 0; again < 2; again++) {
            assertThat(reader.read(parts[0] + "." + bobs[1] + "." + parts[2]))
                    .isEqualTo(new LoginResult.Rejected("The token is not valid: its signature does not match its contents"));
        }
        assertThat(reader.read(token)).isInstanceOf(LoginResult.Accepted.class);
        now.set(now.get().plus(Duration.ofHours(2)));
        assertThat(reader.read(token))
                .isInstanceOfSatisfying(
                        LoginResult.Rejected.class,
                        rejected -> assertThat(rejected.why()).contains("of alice expired at"));
    }

    @Test
    void rejectsTokenOfRevokedIssuer() {
        MadeToken token = MadeToken.by(authority, "prod");
        authority.revoke(List.of(token.certificate().getSerialNumber()));
        assertRejected(token.written(), "its signing certificate was rejected because it is revoked");
    }

    @Test
    void rejectsTamperedToken() {
        String[] parts = MadeToken.by(authority, "prod").written().split("\\.");
        String more = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8)
                .replace("operator", "admin");
        parts[1] = Base64.getUrlEncoder().withoutPadding().encodeToString(more.getBytes(StandardCharsets.UTF_8));
        assertRejected(String.join(".", parts), "its signature does not match its contents");
    }

    @Test
    void rejectsTokensOfAnotherFleet() {
        Authority other = Authority.create(new AuthorityFolder(folder.resolve("other")), "prod", CLOCK);
        assertRejected(MadeToken.by(other, "prod").written(), "it was not issued by this fleet's CA");
        Authority test = Authority.create(new AuthorityFolder(folder.resolve("test")), "test", CLOCK);
        assertRejected(MadeToken.by(test, "test").written(), "may not issue tokens for prod");
        assertRejected(MadeToken.by(authority, "test").written(), "no valid user name or role for this fleet");
    }

    @Test
    void rejectsTokensSignedByOtherFleetCertificates() {
        MadeToken good = MadeToken.by(authority, "prod");
        for (Identity identity : List.of(
                new Identity.Node("prod", new ClusterId("orders"), new NodeId(1)),
                new Identity.Service("prod", Identity.Kind.FAILOVER, "tokens"),
                new Identity.Person("prod", "carol", "admin", "*"),
                new Identity.Server("prod", "kafka-1"))) {
            assertRejected(
                    MadeToken.signedAs(authority, identity).claiming(good).written(), "may not issue tokens for prod");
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
        KeyPair key = FreshKeys.forTls();
        Authority provider = Authority.create(new AuthorityFolder(folder.resolve("provider")), "company", CLOCK);
        assertThat(read(new MadeToken(key, provider.certificate(), Map.of()).written()))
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
                        Duration.ofHours(1))
                .text();
        assertThat(read(token)).isInstanceOf(LoginResult.Accepted.class);
        authority.revoke(List.of(alices.getSerialNumber()));
        assertRejected(token, "alice is revoked");
    }

    private X509Certificate certificate(Authority by, Identity identity) {
        return by.issue(identity, FreshKeys.forTls().getPublic(), List.of(), NewCredentials.USUAL_LIFE);
    }

    @Test
    void acceptsUserCertificateUntilRevoked() {
        X509Certificate alices = certificate(authority, new Identity.Person("prod", "alice", "viewer", "orders-*"));
        assertThat(PersonCertificate.read(alices, monitor().current(), Instant.now()))
                .isInstanceOfSatisfying(
                        LoginResult.Accepted.class,
                        accepted -> assertThat(accepted.caller().rights()).isEqualTo("viewer of orders-*"));
        assertThat(PersonCertificate.read(
                        certificate(authority, new Identity.Node("prod", new ClusterId("orders"), new NodeId(1))),
                        monitor().current(),
                        Instant.now()))
                .isInstanceOf(LoginResult.None.class);

        authority.revoke(List.of(alices.getSerialNumber()));
        assertThat(PersonCertificate.read(alices, monitor().current(), Instant.now()))
                .isEqualTo(new LoginResult.Rejected("The certificate of alice is not valid: it is revoked"));
    }
}
