package io.pgbaton.service.login;

import io.pgbaton.authority.Authority;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.FreshKeys;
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
record MadeToken(KeyPair key, X509Certificate certificate, Map<String, Object> claims) {

    static MadeToken by(Authority authority, String fleet) {
        return signedAs(authority, new Identity.Server(authority.fleet(), "tokens"))
                .with("iss", fleet)
                .with("sub", "alice")
                .with("role", "operator")
                .with("clusters", "orders-*")
                .with("jti", "1f2e3d")
                .with("exp", Instant.now().plusSeconds(3_600).getEpochSecond());
    }

    static MadeToken signedAs(Authority authority, Identity identity) {
        KeyPair key = FreshKeys.forTls();
        return new MadeToken(key, authority.issue(identity, key.getPublic(), List.of(), Duration.ofDays(1)), Map.of());
    }

    MadeToken with(String claim, Object value) {
        Map<String, Object> more = new HashMap<>(claims);
        more.put(claim, value);
        return new MadeToken(key, certificate, more);
    }

    MadeToken claiming(MadeToken other) {
        return new MadeToken(key, certificate, other.claims());
    }

    MadeToken ended() {
        return with("exp", Instant.now().minusSeconds(60).getEpochSecond());
    }

    /// Returns the compact serialization.
    String written() {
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
