package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verifies tokens as a client that trusts only the fleet's CA.
class TokenIssuerTest {

    @TempDir
    private Path temporary;

    @Test
    void tokenCarriesItsSigningCertificate() throws Exception {
        TestCa fleet = new TestCa(temporary);
        TokenIssuer issuer = new TokenIssuer(fleet.authority());

        TokenIssuer.IssuedToken token =
                issuer.issue("alice", new Grant(AccessRole.OPERATOR, "orders-*"), Duration.ofHours(8));

        JsonWebSignature signed = (JsonWebSignature) JsonWebSignature.fromCompactSerialization(token.text());
        X509Certificate signer = signed.getLeafCertificateHeaderValue();
        assertThat(new TrustedAuthorities(
                                PemFile.certificates(fleet.directory.authority().certificates()), List.of())
                        .problem(signer, fleet.instant(), Duration.ZERO))
                .isEmpty();
        assertThat(Identity.of(signer)).contains(new Identity.Server("prod", "tokens"));
        JwtClaims claims = new JwtConsumerBuilder()
                .setVerificationKey(signer.getPublicKey())
                .setExpectedIssuer("prod")
                .setRequireExpirationTime()
                .build()
                .processToClaims(token.text());
        assertThat(claims.getSubject()).isEqualTo("alice");
        assertThat(claims.getStringClaimValue("role")).isEqualTo("operator");
        assertThat(claims.getStringClaimValue("clusters")).isEqualTo("orders-*");
        assertThat(claims.getJwtId()).isEqualTo(token.serial()).matches("[0-9a-f]{32}");
        assertThat(issuer.holders()).extracting(TokenIssuer.Holder::person).containsExactly("alice");
        assertThat(token).asString().doesNotContain(token.text());
    }

    @Test
    void exchangedTokenHasCertificateSerialNumber() throws Exception {
        TokenIssuer issuer = new TokenIssuer(new TestCa(temporary).authority());
        Grant grant = new Grant(AccessRole.VIEWER, "orders");
        assertThat(issuer.exchange("4f2a", "alice", grant, Duration.ofHours(1), Instant.MAX)
                        .serial())
                .isEqualTo("4f2a");
        issuer.exchange("4f2a", "alice", grant, Duration.ofHours(2), Instant.MAX);
        assertThat(issuer.holders()).as("after repeated exchanges").hasSize(1);
    }

    @Test
    void rejectsValidityAboveOneYear() throws Exception {
        TokenIssuer issuer = new TokenIssuer(new TestCa(temporary).authority());

        assertThatThrownBy(() -> issuer.issue("alice", Grant.everywhere(AccessRole.VIEWER), Duration.ofDays(366)))
                .hasMessageContaining("365 days");
    }
}
