package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The copies of issued certificates in [CaDirectory#issued].
public record IssuedCertificates(CaDirectory folder) {

    /// How long expired certificates are kept. They can still be used for readmission
    /// ([io.pgbaton.authority.Readmission]) after a fleet was shut down for a year.
    private static final Duration RETENTION = Duration.ofDays(400);

    public List<X509Certificate> all() {
        try (Stream<Path> files = Files.list(folder.issued())) {
            return files.filter(file -> file.toString().endsWith(".crt"))
                    .map(file -> PemFile.certificate(file))
                    .sorted(Comparator.comparing(X509Certificate::getNotBefore))
                    .toList();
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + folder.issued() + ": " + e.getMessage());
        }
    }

    /// Returns the latest certificate of each identity, by URI. A component has one certificate for each key it has
    /// had.
    public Map<String, X509Certificate> newest() {
        Map<String, X509Certificate> newest = new TreeMap<>();
        all().forEach(certificate ->
                Identity.of(certificate).ifPresent(identity -> newest.put(identity.uri(), certificate)));
        return newest;
    }

    /// Returns the serial numbers of all revoked certificates and tokens.
    public Set<BigInteger> revoked() {
        return serials(folder.revocations());
    }

    static Set<BigInteger> serials(List<X509CRL> lists) {
        return lists.stream()
                .flatMap(list -> Stream.ofNullable(list.getRevokedCertificates()))
                .flatMap(entries -> entries.stream().map(X509CRLEntry::getSerialNumber))
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns the certificates of `identity` that are neither expired nor revoked.
    public List<X509Certificate> valid(Identity identity, Instant now) {
        return notRevoked(identity).stream()
                .filter(certificate -> now.isBefore(certificate.getNotAfter().toInstant()))
                .toList();
    }

    /// Includes expired certificates, which still have a grace period, valid heartbeat keys and a chance of
    /// readmission.
    public List<X509Certificate> notRevoked(Identity identity) {
        Set<BigInteger> revoked = revoked();
        return all().stream()
                .filter(certificate -> !revoked.contains(certificate.getSerialNumber()))
                .filter(certificate ->
                        Identity.of(certificate).filter(identity::equals).isPresent())
                .toList();
    }

    boolean isRevoked(PublicKey key) {
        Set<BigInteger> revoked = revoked();
        return all().stream()
                .anyMatch(certificate -> revoked.contains(certificate.getSerialNumber())
                        && Arrays.equals(certificate.getPublicKey().getEncoded(), key.getEncoded()));
    }

    public static String hex(BigInteger serial) {
        return serial.toString(16);
    }

    /// Deletes certificates that expired long ago. Node certificates are kept until they are revoked, because their
    /// heartbeat keys never expire and can be revoked only by serial number.
    public void deleteExpired(Instant now) {
        Set<BigInteger> revoked = revoked();
        for (X509Certificate certificate : all()) {
            boolean heartbeatKeysValid = Identity.of(certificate).orElse(null) instanceof Identity.Node
                    && !revoked.contains(certificate.getSerialNumber());
            if (!heartbeatKeysValid
                    && now.isAfter(certificate.getNotAfter().toInstant().plus(RETENTION))) {
                try {
                    Files.deleteIfExists(folder.issued().resolve(hex(certificate.getSerialNumber()) + ".crt"));
                } catch (IOException e) {
                    throw new CredentialsException("failed to clean up " + folder.issued() + ": " + e.getMessage());
                }
            }
        }
    }
}
