package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;

/// Writes [CaDirectory#revoked]. Serial numbers are random, so every CA's list contains all revoked ones.
final class RevocationLists {

    /// The lists are replaced only when they change, so they must not expire.
    private static final Duration VALIDITY = Duration.ofDays(3650);
    /// Lists are backdated to tolerate clock skew: PostgreSQL rejects all clients if a list is dated in the future.
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

    private RevocationLists() {}

    /// Adds serial numbers and writes a list for each CA whose key is available. The list of a CA whose key is lost
    /// is kept unchanged, because PostgreSQL needs one for every CA. Existing entries keep their revocation date.
    /// Concurrent calls are serialized.
    static void write(CaDirectory directory, Supplier<List<BigInteger>> additional, Instant now) {
        withLock(directory, () -> {
            try {
                writeLocked(directory, additional.get(), now);
                return directory;
            } catch (IOException | GeneralSecurityException e) {
                throw new CredentialsException("failed to write " + directory.revoked() + ": " + e.getMessage());
            }
        });
    }

    static synchronized <T> T withLock(CaDirectory directory, Supplier<T> work) {
        try (FileChannel file = PrivateFile.openLock(directory.path().resolve("revoked.lock"));
                FileLock _ = await(file)) {
            return work.get();
        } catch (IOException e) {
            throw new CredentialsException("failed to update " + directory.revoked() + ": " + e.getMessage());
        }
    }

    private static FileLock await(FileChannel file) throws IOException {
        long deadline = System.nanoTime() + LOCK_TIMEOUT.toNanos();
        while (true) {
            FileLock lock = file.tryLock();
            if (lock != null) {
                return lock;
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new IOException(
                        "another command has held the lock for more than " + LOCK_TIMEOUT.toSeconds() + " s");
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    private static void writeLocked(CaDirectory directory, List<BigInteger> additional, Instant now)
            throws IOException, GeneralSecurityException {
        Map<BigInteger, Date> revoked = new TreeMap<>();
        List<X509CRL> existing = PemFile.revocations(directory.revoked());
        for (X509CRL list : existing) {
            Set<? extends X509CRLEntry> entries = Optional.<Set<? extends X509CRLEntry>>ofNullable(
                            list.getRevokedCertificates())
                    .orElse(Set.of());
            entries.forEach(entry -> revoked.put(entry.getSerialNumber(), entry.getRevocationDate()));
        }
        additional.forEach(serial -> revoked.putIfAbsent(serial, Date.from(now)));
        StringBuilder text = new StringBuilder();
        Set<X500Principal> issuersWithoutKey = PemFile.certificates(directory.certificates()).stream()
                .map(X509Certificate::getSubjectX500Principal)
                .collect(Collectors.toCollection(HashSet::new));
        for (SigningAuthority authority : SigningAuthority.all(directory)) {
            X500Principal issuer = authority.certificate().getSubjectX500Principal();
            issuersWithoutKey.remove(issuer);
            JcaX509v2CRLBuilder builder = new JcaX509v2CRLBuilder(issuer, Date.from(now.minus(BACKDATING)));
            builder.setNextUpdate(Date.from(now.plus(VALIDITY)));
            revoked.forEach((serial, since) -> builder.addCRLEntry(serial, since, CRLReason.privilegeWithdrawn));
            text.append(PemFile.encode("X509 CRL", authority.sign(builder).getEncoded()));
        }
        for (X509CRL list : existing) {
            if (issuersWithoutKey.contains(list.getIssuerX500Principal())) {
                text.append(PemFile.encode("X509 CRL", list.getEncoded()));
            }
        }
        PemFile.write(directory.revoked(), text.toString());
    }
}
