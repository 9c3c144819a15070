package io.pgbaton.service.login;

import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.service.access.Caller;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.lang.HashUtil;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/// Verifies the tokens that `pgbaton token` creates. A token is a JWT (RFC 7519) signed with ES256, with the
/// signing certificate in the `x5c` header. The verifier needs only the fleet's CA certificates, not a shared
/// secret.
final class TokenVerifier {

    /// The name of the only identity that may issue tokens, as in `pgbaton://prod/server/tokens`.
    private static final String ISSUER = "tokens";

    private static final Duration ALLOWED_CLOCK_SKEW = Duration.ofSeconds(30);
    private static final AlgorithmConstraints ONLY_ES256 = new AlgorithmConstraints(
            AlgorithmConstraints.ConstraintType.PERMIT, AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
    private static final int HEXADECIMAL = 16;
    private static final int MAX_CACHED_TOKENS = 1_000;

    private final LiveCredentials own;
    private final InstantSource clock;
    /// Digests of tokens with a valid signature. Verification blocks an event loop for milliseconds, and its result
    /// cannot change because the key is part of the token. Expiry and revocation are checked on every request.
    private final Set<String> verifiedDigests = ConcurrentHashMap.newKeySet();

    TokenVerifier(LiveCredentials own, InstantSource clock) {
        this.own = own;
        this.clock = clock;
    }

    /// Returns [LoginResult.None] if the token contains no pgbaton certificate; it may be an OIDC token.
    LoginResult verify(String token) {
        JsonWebSignature signed = new JsonWebSignature();
        signed.setAlgorithmConstraints(ONLY_ES256);
        List<X509Certificate> chain;
        try {
            signed.setCompactSerialization(token);
            chain = signed.getCertificateChainHeaderValue();
        } catch (JoseException e) {
            return new LoginResult.None();
        }
        if (chain == null || chain.isEmpty() || Identity.of(chain.getFirst()).isEmpty()) {
            return new LoginResult.None();
        }
        Credentials credentials = own.current();
        return issuerProblem(chain.getFirst(), credentials)
                .<LoginResult>map(reason -> new LoginResult.Rejected("The token is not valid: " + reason))
                .orElseGet(() -> verified(token, signed, chain.getFirst(), credentials));
    }

    private Optional<String> issuerProblem(X509Certificate issuer, Credentials credentials) {
        Identity expected = new Identity.Server(credentials.identity().fleet(), ISSUER);
        return Identity.of(issuer).filter(expected::equals).isEmpty()
                ? Optional.of("its signer may not issue tokens for "
                        + credentials.identity().fleet())
                : credentials
                        .trusted()
                        .problem(issuer, clock.instant(), Duration.ZERO)
                        .map(reason -> "its signing certificate was rejected because " + reason);
    }

    private LoginResult verified(
            String token, JsonWebSignature signed, X509Certificate issuer, Credentials credentials) {
        try {
            signed.setKey(issuer.getPublicKey());
            return hasValidSignature(token, signed)
                    ? checkClaims(JwtClaims.parse(signed.getUnverifiedPayload()), credentials)
                    : new LoginResult.Rejected("The token is not valid: its signature does not match its contents");
        } catch (JoseException | InvalidJwtException | MalformedClaimException | IllegalArgumentException e) {
            return new LoginResult.Rejected("The token is malformed. Run `pgbaton token create` to create a new one");
        }
    }

    private boolean hasValidSignature(String token, JsonWebSignature signed) throws JoseException {
        String digest = HexFormat.of()
                .formatHex(HashUtil.getMessageDigest(HashUtil.SHA_256).digest(token.getBytes(StandardCharsets.UTF_8)));
        if (verifiedDigests.contains(digest)) {
            return true;
        }
        if (!signed.verifySignature()) {
            return false;
        }
        if (verifiedDigests.size() >= MAX_CACHED_TOKENS) {
            verifiedDigests.clear();
        }
        verifiedDigests.add(digest);
        return true;
    }

    private LoginResult checkClaims(JwtClaims claims, Credentials credentials) throws MalformedClaimException {
        String id = Objects.requireNonNullElse(claims.getJwtId(), "");
        String name = Objects.requireNonNullElse(claims.getSubject(), "");
        Optional<AccessRole> role =
                AccessRole.named(Objects.requireNonNullElse(claims.getStringClaimValue("role"), ""));
        if (!credentials.identity().fleet().equals(claims.getIssuer())
                || !Identity.NAME.matcher(name).matches()
                || role.isEmpty()) {
            return new LoginResult.Rejected("The token has no valid user name or role for this fleet");
        }
        Instant expiry = instant(claims.getExpirationTime());
        if (!clock.instant().isBefore(expiry.plus(ALLOWED_CLOCK_SKEW))) {
            return new LoginResult.Rejected("The token of " + name + " expired at " + expiry
                    + ". Run `pgbaton token create` to create a new one");
        }
        BigInteger serial = new BigInteger(id, HEXADECIMAL);
        if (credentials.trusted().revocations().stream().anyMatch(list -> list.getRevokedCertificate(serial) != null)) {
            return new LoginResult.Rejected("The token of " + name + " is revoked");
        }
        Grant grant = new Grant(role.get(), Objects.requireNonNullElse(claims.getStringClaimValue("clusters"), ""));
        return new LoginResult.Accepted(new Caller(name, List.of(grant), "token " + id, expiry));
    }

    /// A token without an expiry time is treated as expired.
    private static Instant instant(@Nullable NumericDate date) {
        return date == null ? Instant.EPOCH : Instant.ofEpochSecond(date.getValue());
    }
}
