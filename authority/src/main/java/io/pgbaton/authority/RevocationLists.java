package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsProblem;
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

/// Writes [AuthorityFolder#revoked]. Serial numbers are random, so every CA's list contains all revoked ones.
final class RevocationLists {

    /// The lists are replaced only when they change, so they must not expire.
    private static final Duration LIFE = Duration.ofDays(3650);
    /// Lists are backdated to tolerate clock skew: PostgreSQL rejects all clients if a list is dated in the future.
    private static final Duration BEFORE = Duration.ofDays(1);

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private RevocationLists() {}

    /// Adds serial numbers and writes a list for each CA whose key is available. The list of a CA whose key is lost
    /// is kept unchanged, because PostgreSQL needs one for every CA. Existing entries keep their revocation date.
    /// Concurrent calls are serialized.
    static void write(AuthorityFolder folder, Supplier<List<BigInteger>> more, Instant now) {
        whileNobodyRevokes(folder, () -> {
            try {
                writeAlone(folder, more.get(), now);
                return folder;
            } catch (IOException | GeneralSecurityException e) {
                throw new CredentialsProblem("failed to write " + folder.revoked() + ": " + e.getMessage());
            }
        });
    }

    static synchronized <T> T whileNobodyRevokes(AuthorityFolder folder, Supplier<T> work) {
        try (FileChannel file = PrivateFile.openLock(folder.path().resolve("revoked.lock"));
                FileLock _ = await(file)) {
            return work.get();
        } catch (IOException e) {
            throw new CredentialsProblem("failed to update " + folder.revoked() + ": " + e.getMessage());
        }
    }

    private static FileLock await(FileChannel file) throws IOException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            FileLock lock = file.tryLock();
            if (lock != null) {
                return lock;
            }
            if (System.nanoTime() - end >= 0) {
                throw new IOException(
                        "another command has held the lock for more than " + PATIENCE.toSeconds() + " s");
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    private static void writeAlone(AuthorityFolder folder, List<BigInteger> more, Instant now)
            throws IOException, GeneralSecurityException {
        Map<BigInteger, Date> revoked = new TreeMap<>();
        List<X509CRL> before = PemFile.revocations(folder.revoked());
        for (X509CRL list : before) {
            Set<? extends X509CRLEntry> entries = Optional.<Set<? extends X509CRLEntry>>ofNullable(
                            list.getRevokedCertificates())
                    .orElse(Set.of());
            entries.forEach(entry -> revoked.put(entry.getSerialNumber(), entry.getRevocationDate()));
        }
        more.forEach(serial -> revoked.putIfAbsent(serial, Date.from(now)));
        StringBuilder text = new StringBuilder();
        Set<X500Principal> without = PemFile.certificates(folder.certificates()).stream()
                .map(X509Certificate::getSubjectX500Principal)
                .collect(Collectors.toCollection(HashSet::new));
        for (SigningAuthority authority : SigningAuthority.all(folder)) {
            X500Principal issuer = authority.certificate().getSubjectX500Principal();
            without.remove(issuer);
            JcaX509v2CRLBuilder builder = new JcaX509v2CRLBuilder(issuer, Date.from(now.minus(BEFORE)));
            builder.setNextUpdate(Date.from(now.plus(LIFE)));
            revoked.forEach((serial, since) -> builder.addCRLEntry(serial, since, CRLReason.privilegeWithdrawn));
            text.append(PemFile.written("X509 CRL", authority.sign(builder).getEncoded()));
        }
        for (X509CRL list : before) {
            if (without.contains(list.getIssuerX500Principal())) {
                text.append(PemFile.written("X509 CRL", list.getEncoded()));
            }
        }
        PemFile.write(folder.revoked(), text.toString());
    }
}
