package io.pgbaton.service.login;

import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.access.AccessRole;
import io.pgbaton.credentials.access.Grant;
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

/// Reads the tokens that `pgbaton token` makes: JWT (RFC 7519), signed with ES256, with the certificate of
/// their key in the header `x5c`. Nothing has to be shared with whoever issues them but the fleet's
/// authorities.
final class TokenReader {

    /// Who may issue tokens: `pgbaton://prod/server/tokens`.
    private static final String ISSUER = "tokens";

    private static final Duration CLOCKS_APART = Duration.ofSeconds(30);
    private static final AlgorithmConstraints ONLY_ES256 = new AlgorithmConstraints(
            AlgorithmConstraints.ConstraintType.PERMIT, AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
    private static final int HEXADECIMAL = 16;
    private static final int MOST_REMEMBERED = 1_000;

    private final LiveCredentials own;
    private final InstantSource clock;
    /// Digests of tokens whose signature was found right. That takes milliseconds of an event loop, and gives
    /// the same each time, since the key stands in the token. All that can change is looked at in each request.
    private final Set<String> wellSigned = ConcurrentHashMap.newKeySet();

    TokenReader(LiveCredentials own, InstantSource clock) {
        this.own = own;
        this.clock = clock;
    }

    /// [LoginResult.None] for what has no certificate of a fleet in it: a provider's token, perhaps.
    LoginResult read(String token) {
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
        Credentials now = own.current();
        return problemOf(chain.getFirst(), now)
                .<LoginResult>map(why -> new LoginResult.Rejected("this token counts for nothing: " + why))
                .orElseGet(() -> verified(token, signed, chain.getFirst(), now));
    }

    private Optional<String> problemOf(X509Certificate issuer, Credentials now) {
        Identity expected = new Identity.Server(now.identity().fleet(), ISSUER);
        return Identity.of(issuer).filter(expected::equals).isEmpty()
                ? Optional.of(
                        "who signed it issues no tokens for " + now.identity().fleet())
                : now.trusted().problem(issuer, clock.instant(), Duration.ZERO).map(why -> "of its issuer, " + why);
    }

    private LoginResult verified(String token, JsonWebSignature signed, X509Certificate issuer, Credentials now) {
        try {
            signed.setKey(issuer.getPublicKey());
            return isWellSigned(token, signed)
                    ? claimed(JwtClaims.parse(signed.getUnverifiedPayload()), now)
                    : new LoginResult.Rejected("this token counts for nothing: somebody changed it");
        } catch (JoseException | InvalidJwtException | MalformedClaimException | IllegalArgumentException e) {
            return new LoginResult.Rejected("this token cannot be read: `pgbaton token create` makes a new one");
        }
    }

    private boolean isWellSigned(String token, JsonWebSignature signed) throws JoseException {
        String digest = HexFormat.of()
                .formatHex(HashUtil.getMessageDigest(HashUtil.SHA_256).digest(token.getBytes(StandardCharsets.UTF_8)));
        if (wellSigned.contains(digest)) {
            return true;
        }
        if (!signed.verifySignature()) {
            return false;
        }
        if (wellSigned.size() >= MOST_REMEMBERED) {
            wellSigned.clear();
        }
        wellSigned.add(digest);
        return true;
    }

    private LoginResult claimed(JwtClaims claims, Credentials now) throws MalformedClaimException {
        String id = Objects.requireNonNullElse(claims.getJwtId(), "");
        String name = Objects.requireNonNullElse(claims.getSubject(), "");
        Optional<AccessRole> role =
                AccessRole.named(Objects.requireNonNullElse(claims.getStringClaimValue("role"), ""));
        if (!now.identity().fleet().equals(claims.getIssuer())
                || !Identity.NAME.matcher(name).matches()
                || role.isEmpty()) {
            return new LoginResult.Rejected("this token says not who you are here, or as what");
        }
        Instant end = instant(claims.getExpirationTime());
        if (!clock.instant().isBefore(end.plus(CLOCKS_APART))) {
            return new LoginResult.Rejected(
                    "this token of " + name + " ended at " + end + ": `pgbaton token create` makes a new one");
        }
        BigInteger serial = new BigInteger(id, HEXADECIMAL);
        if (now.trusted().revocations().stream().anyMatch(list -> list.getRevokedCertificate(serial) != null)) {
            return new LoginResult.Rejected("this token of " + name + " is revoked");
        }
        Grant grant = new Grant(role.get(), Objects.requireNonNullElse(claims.getStringClaimValue("clusters"), ""));
        return new LoginResult.Accepted(new Caller(name, List.of(grant), "token " + id, end));
    }

    /// One without an end ended long ago.
    private static Instant instant(@Nullable NumericDate date) {
        return date == null ? Instant.EPOCH : Instant.ofEpochSecond(date.getValue());
    }
}
