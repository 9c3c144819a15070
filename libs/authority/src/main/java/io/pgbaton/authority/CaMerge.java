package io.pgbaton.authority;

import static io.pgbaton.authority.IssuedCertificates.serials;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.CaCopy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Applies a [CaCopy]. Issued certificates, host owners, revocations and shared settings are accepted from every
/// control host. Keys, join tokens and rosters are accepted only from the CA host.
public record CaMerge(CaDirectory directory, InstantSource clock) {

    public void apply(String source, CaCopy copy) {
        Set<BigInteger> revoked = new HashSet<>();
        Map<BigInteger, BigInteger> predecessors = new HashMap<>();
        CertificateAuthority.withRevocationLock(directory, () -> {
            copy.hosts().storeIn(directory.path());
            boolean fromCaHost = source.equals(copy.hosts().caHost())
                    && directory.controlHosts().equals(Optional.of(copy.hosts()));
            revoked.addAll(serials(PemFile.revocations(directory.revoked())));
            try {
                for (CaCopy.Part part : copy.parts()) {
                    if (!CaExport.DIRECTORIES.contains(part.directory())) {
                        continue;
                    }
                    if (part.directory().isEmpty()) {
                        revoked.addAll(serials(parse(part.text("revoked.crl"))));
                    }
                    List<String> written = write(part, fromCaHost);
                    if (part.directory().equals("renewals")) {
                        written.forEach(name ->
                                predecessors.put(new BigInteger(name, 16), new BigInteger(part.text(name), 16)));
                    }
                }
                return true;
            } catch (IOException | GeneralSecurityException e) {
                throw new CredentialsException("failed to update " + directory.path() + ": " + e);
            }
        });
        // A host that had not received a revocation may have renewed the certificate, even several times.
        boolean grew = true;
        while (grew) {
            grew = revoked.addAll(predecessors.keySet().stream()
                    .filter(serial -> revoked.contains(predecessors.get(serial)))
                    .toList());
        }
        revoke(revoked);
    }

    /// Adds the revocations in a component's `revoked.crl`.
    public void addRevocations(Path file) {
        revoke(serials(PemFile.revocations(file)));
    }

    private void revoke(Set<BigInteger> serials) {
        if (!serials(PemFile.revocations(directory.revoked())).containsAll(serials)) {
            RevocationLists.write(directory, () -> List.copyOf(serials), clock.instant());
        }
    }

    void recordRenewal(X509Certificate predecessor, X509Certificate successor) {
        if (directory.controlHosts().isPresent()) {
            try {
                PrivateFile.createDirectory(directory.renewals());
                PrivateFile.write(
                        directory.renewals().resolve(IssuedCertificates.hex(successor.getSerialNumber())),
                        IssuedCertificates.hex(predecessor.getSerialNumber()));
            } catch (IOException e) {
                throw new CredentialsException("failed to write to " + directory.renewals() + ": " + e);
            }
        }
    }

    /// Returns the names of the files that changed.
    private List<String> write(CaCopy.Part part, boolean fromCaHost) throws IOException {
        Path folder = directory.path().resolve(part.directory());
        boolean fromAnyHost =
                CaExport.APPEND_ONLY.contains(part.directory()) || folder.equals(directory.sharedSettings());
        List<String> written = new ArrayList<>();
        PrivateFile.createDirectory(folder);
        for (String name : part.files().keySet()) {
            if (!CaExport.isCopied(part.directory(), name)) {
                continue;
            }
            Path file = folder.resolve(name);
            boolean exists = Files.exists(file);
            String own = exists ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
            String text = part.text(name);
            if (file.equals(directory.hosts())) {
                new KnownHosts(file).addLines(text.lines());
            } else if (fromAnyHost ? text.compareTo(own) > 0 : fromCaHost && !(exists && text.equals(own))) {
                PrivateFile.write(file, text.getBytes(StandardCharsets.ISO_8859_1));
                written.add(name);
            }
        }
        if (fromCaHost && !fromAnyHost) {
            deleteAbsent(part);
        }
        return written;
    }

    /// The accidental loss of an essential file must not spread to its copies.
    private void deleteAbsent(CaCopy.Part part) throws IOException {
        List<Path> files = part.directory().isEmpty()
                ? List.of(
                        directory.nextKey(),
                        directory.formerKey(),
                        directory.nextHeartbeatKeys(),
                        directory.tokenRotation(),
                        directory.readmission(),
                        directory.lifetime().path())
                : CaExport.buckets(directory, part.directory()).getOrDefault(part.bucket(), List.of());
        for (Path file : files) {
            if (!part.files().containsKey(file.getFileName().toString())) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static List<X509CRL> parse(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCRLs(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
                .stream()
                .map(X509CRL.class::cast)
                .toList();
    }
}
