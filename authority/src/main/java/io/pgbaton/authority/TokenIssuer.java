package io.pgbaton.authority;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.access.Grant;
import io.pgbaton.credentials.renewal.FreshKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
    public static final Duration LONGEST = Duration.ofDays(365);

    private static final Duration KEY_LIFE = LONGEST.plusDays(90);

    private final Authority authority;
    private final AuthorityFolder folder;

    public TokenIssuer(Authority authority) {
        this.authority = authority;
        this.folder = authority.folder();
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

    public IssuedToken issue(String person, Grant grant, Duration life) {
        return issue(IssuedCertificates.hex(Authority.serial()), person, grant, life);
    }

    /// Issues a token to a user who authenticated with the certificate whose serial number is `certificate`. The
    /// token has the same serial number, so revoking the certificate also revokes the token.
    public IssuedToken exchange(String certificate, String person, Grant grant, Duration life) {
        return issue(certificate, person, grant, life);
    }

    private IssuedToken issue(String serial, String person, Grant grant, Duration life) {
        if (!Identity.NAME.matcher(person).matches()) {
            throw new CredentialsProblem(
                    "invalid user name \"" + person + "\": use only A-Z, a-z, 0-9, ., _, @ and -");
        }
        if (life.isNegative() || life.isZero() || life.compareTo(LONGEST) > 0) {
            throw new CredentialsProblem("the validity of a token must be between 1 second and " + LONGEST.toDays() + " days");
        }
        Instant now = authority.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        Instant until = now.plus(life);
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(authority.fleet());
        claims.setSubject(person);
        claims.setJwtId(serial);
        claims.setIssuedAt(NumericDate.fromSeconds(now.getEpochSecond()));
        claims.setExpirationTime(NumericDate.fromSeconds(until.getEpochSecond()));
        claims.setStringClaim("role", grant.role().word());
        claims.setStringClaim("clusters", grant.clusters());
        Credentials.KeyPairOf signing = keyFor(until);
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        token.setCertificateChainHeaderValue(signing.certificate());
        token.setKey(signing.key());
        token.setPayload(claims.toJson());
        try {
            String text = token.getCompactSerialization();
            PrivateFile.createFolder(folder.tokens());
            PrivateFile.write(
                    folder.tokens().resolve(serial),
                    JsonCodec.write(new Holder(serial, person, grant.role().word(), grant.clusters(), until)));
            return new IssuedToken(text, serial, until);
        } catch (JoseException | IOException e) {
            throw new CredentialsProblem("failed to create a token: " + e.getMessage());
        }
    }

    /// Returns the current key if the current CA issued it and it is valid through `until`. Otherwise creates a new
    /// key.
    private Credentials.KeyPairOf keyFor(Instant until) {
        if (Files.exists(folder.tokenKey()) && Files.exists(folder.tokenCertificate())) {
            Credentials.KeyPairOf present = present();
            X509Certificate certificate = present.certificate();
            boolean own = certificate
                    .getIssuerX500Principal()
                    .equals(authority.certificate().getSubjectX500Principal());
            if (own
                    && present.isPair()
                    && !until.isAfter(certificate.getNotAfter().toInstant())) {
                return present;
            }
        }
        var _ = replaceKey();
        return present();
    }

    private Credentials.KeyPairOf present() {
        return new Credentials.KeyPairOf(
                PemFile.certificates(folder.tokenCertificate()), PemFile.key(folder.tokenKey()));
    }

    /// Returns the identity that signs tokens.
    public Identity identity() {
        return new Identity.Server(authority.fleet(), "tokens");
    }

    /// Creates a new signing key and returns its certificate's serial number. Existing tokens remain valid until
    /// the certificate of their key is revoked.
    public BigInteger replaceKey() {
        KeyPair pair = FreshKeys.forTls();
        X509Certificate certificate = authority.issue(identity(), pair.getPublic(), List.of(), KEY_LIFE);
        try {
            PrivateFile.write(folder.tokenKey(), FreshKeys.written(pair.getPrivate()));
            PemFile.write(folder.tokenCertificate(), PemFile.written(certificate));
            return certificate.getSerialNumber();
        } catch (IOException e) {
            throw new CredentialsProblem("failed to write the token signing key: " + e.getMessage());
        }
    }

    /// Returns the valid tokens, ordered by expiry.
    public List<Holder> holders() {
        if (!Files.isDirectory(folder.tokens())) {
            return List.of();
        }
        Instant now = authority.clock().instant();
        Set<BigInteger> revoked = new IssuedCertificates(folder).revoked();
        try (Stream<Path> files = Files.list(folder.tokens())) {
            return files.flatMap(TokenIssuer::read)
                    .filter(holder -> !revoked.contains(new BigInteger(holder.serial(), 16)))
                    .filter(holder -> now.isBefore(holder.until()))
                    .sorted(Comparator.comparing(Holder::until))
                    .toList();
        } catch (IOException e) {
            throw new CredentialsProblem("failed to read " + folder.tokens() + ": " + e.getMessage());
        }
    }

    private static Stream<Holder> read(Path file) {
        try {
            return JsonCodec.read(Files.readAllBytes(file), Holder.class)
                            instanceof JsonCodec.Known<Holder>(Holder holder)
                    ? Stream.of(holder)
                    : Stream.empty();
        } catch (IOException e) {
            return Stream.empty();
        }
    }
}
