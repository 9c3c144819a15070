package io.pgbaton.authority;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.KeyPairs;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.lang.JoseException;

/// Issues login tokens: JWTs (RFC 7519) signed with ES256. The `x5c` header carries the signing certificate, so any
/// component that trusts the CA can verify a token. `jti` is a serial number and is revoked like a certificate.
public final class TokenIssuer {

    /// For longer periods, use a certificate.
    public static final Duration MAX_VALIDITY = Duration.ofDays(365);

    private static final Duration KEY_VALIDITY = MAX_VALIDITY.plusDays(90);

    private final CertificateAuthority authority;
    private final CaDirectory directory;

    public TokenIssuer(CertificateAuthority authority) {
        this.authority = authority;
        this.directory = authority.directory();
    }

    /// `text` is the token and `serial` is its `jti`.
    public record IssuedToken(String text, String serial, Instant until) {

        @Override
        public String toString() {
            return "IssuedToken[" + serial + "]";
        }
    }

    /// The stored record of a token, without the token itself.
    public record Holder(String serial, String person, String role, String clusters, Instant until) {}

    public IssuedToken issue(String person, Grant grant, Duration validity) {
        return issue(IssuedCertificates.hex(CertificateAuthority.serial()), person, grant, validity, Instant.MAX);
    }

    /// Issues a token to a user who authenticated with the certificate whose serial number is `certificate`. The
    /// token has the same serial number, so revoking the certificate also revokes the token.
    /// It expires no later than `notAfter`.
    public IssuedToken exchange(String certificate, String person, Grant grant, Duration validity, Instant notAfter) {
        return issue(certificate, person, grant, validity, notAfter);
    }

    private IssuedToken issue(String serial, String person, Grant grant, Duration validity, Instant notAfter) {
        if (!Identity.NAME.matcher(person).matches()) {
            throw new CredentialsException(
                    "invalid user name \"" + person + "\": use only A-Z, a-z, 0-9, ., _, @ and -");
        }
        if (validity.isNegative() || validity.isZero() || validity.compareTo(MAX_VALIDITY) > 0) {
            throw new CredentialsException(
                    "the validity of a token must be between 1 second and " + MAX_VALIDITY.toDays() + " days");
        }
        Instant now = authority.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        Instant until = Collections.min(List.of(now.plus(validity), notAfter));
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(authority.fleet());
        claims.setSubject(person);
        claims.setJwtId(serial);
        claims.setIssuedAt(NumericDate.fromSeconds(now.getEpochSecond()));
        claims.setExpirationTime(NumericDate.fromSeconds(until.getEpochSecond()));
        claims.setStringClaim("role", grant.role().word());
        claims.setStringClaim("clusters", grant.clusters());
        Credentials.CertifiedKey signing = keyFor(until);
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        token.setCertificateChainHeaderValue(signing.certificate());
        token.setKey(signing.key());
        token.setPayload(claims.toJson());
        try {
            String text = token.getCompactSerialization();
            PrivateFile.createDirectory(directory.tokens());
            PrivateFile.write(
                    directory.tokens().resolve(serial),
                    JsonCodec.write(new Holder(serial, person, grant.role().word(), grant.clusters(), until)));
            return new IssuedToken(text, serial, until);
        } catch (JoseException | IOException e) {
            throw new CredentialsException("failed to create a token: " + e.getMessage());
        }
    }

    /// Returns the current key if the current CA issued it and it is valid through `until`. Otherwise creates a new
    /// key.
    private Credentials.CertifiedKey keyFor(Instant until) {
        if (Files.exists(directory.tokenKey()) && Files.exists(directory.tokenCertificate())) {
            Credentials.CertifiedKey currentKey = currentKey();
            X509Certificate certificate = currentKey.certificate();
            boolean fromCurrentCa = certificate
                    .getIssuerX500Principal()
                    .equals(authority.certificate().getSubjectX500Principal());
            if (fromCurrentCa
                    && currentKey.keyMatches()
                    && !until.isAfter(certificate.getNotAfter().toInstant())) {
                return currentKey;
            }
        }
        var _ = replaceKey();
        return currentKey();
    }

    private Credentials.CertifiedKey currentKey() {
        return new Credentials.CertifiedKey(
                PemFile.certificates(directory.tokenCertificate()), PemFile.key(directory.tokenKey()));
    }

    /// Returns the identity that signs tokens.
    public Identity identity() {
        return new Identity.Server(authority.fleet(), "tokens");
    }

    /// Creates a new signing key and returns its certificate's serial number. Existing tokens remain valid until
    /// the certificate of their key is revoked.
    public BigInteger replaceKey() {
        KeyPair pair = KeyPairs.forTls();
        X509Certificate certificate = authority.issue(identity(), pair.getPublic(), List.of(), KEY_VALIDITY);
        try {
            PrivateFile.write(directory.tokenKey(), KeyPairs.toPem(pair.getPrivate()));
            PemFile.write(directory.tokenCertificate(), PemFile.encode(certificate));
            return certificate.getSerialNumber();
        } catch (IOException e) {
            throw new CredentialsException("failed to write the token signing key: " + e.getMessage());
        }
    }

    /// Returns the valid tokens, ordered by expiry.
    public List<Holder> holders() {
        if (!Files.isDirectory(directory.tokens())) {
            return List.of();
        }
        Instant now = authority.clock().instant();
        Set<BigInteger> revoked = new IssuedCertificates(directory).revoked();
        try (Stream<Path> files = Files.list(directory.tokens())) {
            return files.flatMap(file -> new JsonFile<>(file, Holder.class).readIfValid().stream())
                    .filter(holder -> !revoked.contains(new BigInteger(holder.serial(), 16)))
                    .filter(holder -> now.isBefore(holder.until()))
                    .sorted(Comparator.comparing(Holder::until))
                    .toList();
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + directory.tokens() + ": " + e.getMessage());
        }
    }
}
