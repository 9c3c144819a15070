package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The copies in [AuthorityFolder#issued].
public record IssuedCertificates(AuthorityFolder folder) {

    /// So long after its end somebody may still be let back in by one ([io.pgbaton.authority.join.Readmission]): a
    /// fleet may be off for a year.
    private static final Duration KEPT = Duration.ofDays(400);

    public List<X509Certificate> all() {
        try (Stream<Path> files = Files.list(folder.issued())) {
            return files.filter(file -> file.toString().endsWith(".crt"))
                    .map(file -> PemFile.certificates(file).getFirst())
                    .sorted(Comparator.comparing(X509Certificate::getNotBefore))
                    .toList();
        } catch (IOException e) {
            throw new CredentialsProblem(folder.issued() + " cannot be read: " + e.getMessage());
        }
    }

    /// The last one of each identity, by its address. A part has others: of each pair of keys that it had.
    public Map<String, X509Certificate> newest() {
        Map<String, X509Certificate> newest = new TreeMap<>();
        all().forEach(one -> Identity.of(one).ifPresent(identity -> newest.put(identity.uri(), one)));
        return newest;
    }

    /// Serial numbers of all that count no more before their end, also those of tokens.
    public Set<BigInteger> revoked() {
        return folder.revocations().stream()
                .flatMap(list -> Stream.ofNullable(list.getRevokedCertificates()))
                .flatMap(entries -> entries.stream().map(X509CRLEntry::getSerialNumber))
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Those of `identity` that have neither ended nor were revoked.
    public List<X509Certificate> inForce(Identity identity, Instant now) {
        return notRevoked(identity).stream()
                .filter(one -> now.isBefore(one.getNotAfter().toInstant()))
                .toList();
    }

    /// Also those that have ended: a node is heard for a while longer, its key of heartbeats still fits, and it may be
    /// let back in.
    public List<X509Certificate> notRevoked(Identity identity) {
        Set<BigInteger> revoked = revoked();
        return all().stream()
                .filter(one -> !revoked.contains(one.getSerialNumber()))
                .filter(one -> Identity.of(one).filter(identity::equals).isPresent())
                .toList();
    }

    public static String hex(BigInteger serial) {
        return serial.toString(16);
    }

    /// Removes those that ended a while ago: nobody has to revoke them. A node's stay until they are revoked: the
    /// keys of heartbeats that go with them know no end, and are ended by the serial number alone.
    public void forgetEnded(Instant now) {
        Set<BigInteger> revoked = revoked();
        for (X509Certificate one : all()) {
            boolean stillHeard =
                    Identity.of(one).orElse(null) instanceof Identity.Node && !revoked.contains(one.getSerialNumber());
            if (!stillHeard && now.isAfter(one.getNotAfter().toInstant().plus(KEPT))) {
                try {
                    Files.deleteIfExists(folder.issued().resolve(hex(one.getSerialNumber()) + ".crt"));
                } catch (IOException e) {
                    throw new CredentialsProblem(folder.issued() + " cannot be tidied: " + e.getMessage());
                }
            }
        }
    }
}
