package io.pgbaton.service.login;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.KeyPairs;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.lang.JoseException;

/// Builds valid tokens, as `pgbaton token create` does, and invalid ones.
record TestToken(KeyPair key, X509Certificate certificate, Map<String, Object> claims) {

    static TestToken by(CertificateAuthority authority, String fleet) {
        return signedAs(authority, new Identity.Server(authority.fleet(), "tokens"))
                .with("iss", fleet)
                .with("sub", "alice")
                .with("role", "operator")
                .with("clusters", "orders-*")
                .with("jti", "1f2e3d")
                .with("exp", Instant.now().plusSeconds(3_600).getEpochSecond());
    }

    static TestToken signedAs(CertificateAuthority authority, Identity identity) {
        KeyPair key = KeyPairs.forTls();
        return new TestToken(key, authority.issue(identity, key.getPublic(), List.of(), Duration.ofDays(1)), Map.of());
    }

    TestToken with(String claim, Object value) {
        Map<String, Object> more = new HashMap<>(claims);
        more.put(claim, value);
        return new TestToken(key, certificate, more);
    }

    TestToken withClaimsOf(TestToken other) {
        return new TestToken(key, certificate, other.claims());
    }

    TestToken expired() {
        return with("exp", Instant.now().minusSeconds(60).getEpochSecond());
    }

    /// Returns the compact serialization.
    String serialize() {
        JwtClaims all = new JwtClaims();
        claims.forEach(all::setClaim);
        all.setIssuedAt(NumericDate.now());
        JsonWebSignature signed = new JsonWebSignature();
        signed.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        signed.setCertificateChainHeaderValue(certificate);
        signed.setPayload(all.toJson());
        signed.setKey(key.getPrivate());
        try {
            return signed.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("Failed to sign the token", e);
        }
    }
}
