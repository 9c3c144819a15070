package io.pgbaton.authority;

import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.KeyPairs;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;

/// The fleet's CA. Issues and revokes X.509 certificates (RFC 5280) with the key in an [CaDirectory].
public final class CertificateAuthority {

    private static final Duration CA_VALIDITY = Duration.ofDays(3650);
    /// Certificates are backdated to tolerate clock skew.
    private static final Duration BACKDATING = Duration.ofHours(1);
    private static final SecureRandom RANDOM = new SecureRandom();
    /// Kafka identifies clients by common name only, so users must not have the name of a component.
    private static final Set<String> RESERVED_NAMES =
            Set.of("agent", "server", "failover", "monitor", "notifier", "tokens");

    private final CaDirectory directory;
    private final SigningAuthority signing;
    private final InstantSource clock;

    private CertificateAuthority(CaDirectory directory, SigningAuthority signing, InstantSource clock) {
        this.directory = directory;
        this.signing = signing;
        this.clock = clock;
    }

    /// Opens the CA. Throws a [CredentialsException] if it does not exist, if its keys are readable by other users,
    /// or if its revocation list is missing.
    public static CertificateAuthority open(CaDirectory directory, InstantSource clock) {
        if (!Files.exists(directory.key())) {
            throw new CredentialsException(
                    Files.exists(directory.certificates())
                            ? "the CA key is missing: restore " + directory.key() + ". If the key is lost,"
                                    + " run `pgbaton security rotate authority prepare` to create a new CA"
                            : "no CA found in " + directory.path()
                                    + ": run this command on the CA host, or run `pgbaton security init` to create a CA");
        }
        directory.problem().ifPresent(problem -> {
            throw new CredentialsException(problem);
        });
        X509Certificate first = PemFile.certificate(directory.certificates());
        var _ = directory.revocations();
        return SigningAuthority.find(List.of(first), directory.key())
                .map(signing -> new CertificateAuthority(directory, signing, clock))
                .orElseThrow(
                        () -> new CredentialsException(
                                directory.key() + " is not the key of the first CA certificate in "
                                        + directory.certificates()
                                        + ": run `pgbaton security rotate authority use` to complete the interrupted rotation"));
    }

    /// Creates a CA for the fleet `name` in a directory that has none.
    public static CertificateAuthority create(CaDirectory directory, String name, InstantSource clock) {
        if (!Identity.NAME.matcher(name).matches()) {
            throw new CredentialsException("invalid fleet name \"" + name + "\": use only A-Z, a-z, 0-9, ., _ and -");
        }
        // a key without a revocation list is left over from an interrupted creation
        if (Files.exists(directory.key()) && Files.exists(directory.revoked())) {
            throw new CredentialsException(directory.path() + " already contains a CA");
        }
        try {
            PrivateFile.createDirectory(directory.path());
            PrivateFile.createDirectory(directory.issued());
            PrivateFile.write(directory.heartbeatKeys(), HeartbeatKeys.create().format());
            KeyPair pair = KeyPairs.forTls();
            PemFile.write(directory.certificates(), PemFile.encode(selfSigned(name, pair, clock.instant())));
            PrivateFile.write(directory.key(), KeyPairs.toPem(pair.getPrivate()));
            RevocationLists.write(directory, List::of, clock.instant());
            return open(directory, clock);
        } catch (IOException | GeneralSecurityException e) {
            throw new CredentialsException("failed to write the CA files: " + e.getMessage());
        }
    }

    /// Creates the next CA, which components trust but which does not issue certificates yet. This works even if
    /// the current CA key is lost. Calling it again completes an interrupted attempt.
    public static void createNext(CaDirectory directory, InstantSource clock) {
        X509Certificate current = PemFile.certificate(directory.certificates());
        try {
            if (!Files.exists(directory.nextKey())) {
                KeyPair pair = KeyPairs.forTls();
                X509Certificate next = selfSigned(fleetOf(current), pair, clock.instant());
                PemFile.write(directory.certificates(), PemFile.encode(current) + PemFile.encode(next));
                PrivateFile.write(directory.nextKey(), KeyPairs.toPem(pair.getPrivate()));
            }
            RevocationLists.write(directory, List::of, clock.instant());
        } catch (IOException | GeneralSecurityException e) {
            throw new CredentialsException("failed to create the new CA; repeat this step: " + e);
        }
    }

    /// Creates a CA certificate for the fleet `name`. A random suffix in the subject distinguishes it from the CA
    /// that it replaces.
    private static X509Certificate selfSigned(String name, KeyPair pair, Instant now) throws GeneralSecurityException {
        X500Principal self = new X500Principal(
                "CN=pgbaton " + name + " " + serial().toString(16).substring(0, 8));
        X509v3CertificateBuilder builder =
                builder(self, self, pair.getPublic(), now.minus(BACKDATING), now.plus(CA_VALIDITY));
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
        } catch (IOException e) {
            throw new GeneralSecurityException(e);
        }
        return SigningAuthority.sign(builder, pair.getPrivate());
    }

    public CaDirectory directory() {
        return directory;
    }

    public InstantSource clock() {
        return clock;
    }

    public X509Certificate certificate() {
        return signing.certificate();
    }

    /// Returns the fleet name that the CA was created with.
    public String fleet() {
        return fleetOf(certificate());
    }

    private static String fleetOf(X509Certificate authority) {
        return authority.getSubjectX500Principal().getName().split(" ", 3)[1];
    }

    /// Issues a certificate for `identity` and `key`. `hosts` are the host names and IP addresses of its TLS
    /// servers.
    public X509Certificate issue(Identity identity, PublicKey key, List<String> hosts, Duration validity) {
        if (identity instanceof Identity.Person person) {
            requireUnreservedName(person);
        }
        GeneralNames names = SubjectNames.of(identity, hosts);
        // Login tokens must not outlive the certificate of their key.
        Optional<Duration> limit = directory
                .lifetime()
                .read()
                .map(Duration::ofSeconds)
                .filter(lifetime ->
                        lifetime.compareTo(validity) < 0 && !identity.equals(new TokenIssuer(this).identity()));
        Duration backdating = limit.map(lifetime -> lifetime.dividedBy(10))
                .filter(tenth -> tenth.compareTo(BACKDATING) < 0)
                .orElse(BACKDATING);
        Instant now = clock.instant();
        X509v3CertificateBuilder builder = builder(
                certificate().getSubjectX500Principal(),
                new X500Principal("CN=" + identity.commonName()),
                key,
                now.minus(backdating),
                now.plus(limit.orElse(validity)));
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.subjectAlternativeName, false, names);
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            builder.addExtension(Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(certificate().getPublicKey()));
            X509Certificate issued = signing.sign(builder);
            new KnownHosts(directory.hosts()).add(identity, hosts);
            String serial = IssuedCertificates.hex(issued.getSerialNumber());
            PemFile.write(directory.issued().resolve(serial + ".crt"), PemFile.encode(issued));
            return issued;
        } catch (IOException | GeneralSecurityException e) {
            throw new CredentialsException(
                    "failed to issue a certificate for " + identity.uri() + ": " + e.getMessage());
        }
    }

    private static void requireUnreservedName(Identity.Person person) {
        String name = person.name();
        boolean fullAdmin = person.role().equals(AccessRole.ADMIN.word())
                && person.clusters().equals("*");
        if (RESERVED_NAMES.contains(name)
                // if a backslash is lost from the broker's principal mapping rule, it maps these prefixes to a
                // component
                || name.startsWith("agent")
                || name.startsWith("server")
                || (name.equals("admin") && !fullAdmin)) {
            throw new CredentialsException(
                    "the user name \"" + name + "\" is reserved: Kafka uses it for a pgbaton component or a superuser");
        }
    }

    /// Adds serial numbers to the revocation lists. A component rejects these certificates once it has the new
    /// lists ([CaDirectory#revoked]).
    public void revoke(List<BigInteger> serials) {
        revoke(() -> serials);
    }

    /// Like [#revoke(List)], but evaluates `serials` under the revocation lock, so that it cannot miss a
    /// certificate that is being renewed.
    public void revoke(Supplier<List<BigInteger>> serials) {
        RevocationLists.write(directory, serials, clock.instant());
    }

    /// Runs `work` while no revocation can take place. Renewals use this. `work` itself must not revoke.
    public static <T> T withRevocationLock(CaDirectory directory, Supplier<T> work) {
        return RevocationLists.withLock(directory, work);
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, PublicKey key, Instant from, Instant until) {
        return new JcaX509v3CertificateBuilder(issuer, serial(), Date.from(from), Date.from(until), subject, key);
    }

    /// Returns a random serial number, which avoids a stored counter. RFC 5280 allows 20 bytes.
    static BigInteger serial() {
        return new BigInteger(127, RANDOM).setBit(126);
    }
}
