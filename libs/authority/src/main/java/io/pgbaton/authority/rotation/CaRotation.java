package io.pgbaton.authority.rotation;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.credentials.AtomicFiles;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.TrustedAuthorities;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Rotates the CA. While both CAs are trusted, components renew their certificates automatically, because the first
/// CA in [CaDirectory#certificates] has changed.
public record CaRotation(SecurityDirectory fleet, InstantSource clock) implements KeyRotation {

    private static final int MAX_LISTED = 5;
    /// The current view is rewritten and signed once a day (rule O5). A component that restarts must not find only
    /// views from a signer that it does not trust.
    private static final Duration RESIGNING_PERIOD = Duration.ofDays(2);

    private CaDirectory files() {
        return fleet.authority();
    }

    private boolean isPrepared() {
        return Files.exists(files().nextKey());
    }

    /// Whether both CAs have a revocation list, which is the last thing that [#prepare] creates.
    private boolean hasRevocationLists() {
        return new TrustedAuthorities(PemFile.certificates(files().certificates()), files().revocations())
                .hasAllRevocationLists();
    }

    private boolean isUsed() {
        return !isPrepared() && Files.exists(files().formerKey());
    }

    @Override
    public RotationStep prepare() {
        if (isPrepared() && hasRevocationLists()) {
            return new RotationStep.Done("the new CA exists and is being distributed to all components");
        }
        return isUsed()
                ? new RotationStep.OutOfOrder("the previous CA rotation is not finished: "
                        + "run `pgbaton security rotate authority finish` first")
                : new RotationStep.Due(
                        "create a new CA, which all components trust but which does not issue certificates yet", () -> {
                            CertificateAuthority.createNext(files(), clock);
                            fleet.refreshComponents();
                        });
    }

    private void writeAuthorities(List<X509Certificate> all) throws IOException {
        PemFile.write(files().certificates(), all.stream().map(PemFile::encode).collect(Collectors.joining()));
    }

    @Override
    public RotationStep use() {
        if (!isPrepared()) {
            return isUsed()
                    ? new RotationStep.Done("the new CA issues all certificates")
                    : new RotationStep.OutOfOrder(
                            "there is no new CA yet: " + "run `pgbaton security rotate authority prepare` first");
        }
        return KeyRotation.notBefore(
                KeyRotation.propagatedAt(files().nextKey()),
                clock.instant(),
                "issue all certificates with the new CA; components renew theirs within minutes",
                KeyRotation.unchecked(this::swap));
    }

    private void swap() throws IOException {
        // copy the old key, which stays in use until the final move; an empty file marks a lost key
        PrivateFile.write(
                files().formerKey(), Files.exists(files().key()) ? Files.readAllBytes(files().key()) : new byte[0]);
        List<X509Certificate> all = new ArrayList<>(PemFile.certificates(files().certificates()));
        X509Certificate next = all.stream()
                .filter(candidate ->
                        new Credentials.CertifiedKey(List.of(candidate), PemFile.key(files().nextKey())).keyMatches())
                .findFirst()
                .orElseThrow(() -> new IOException(
                        files().nextKey() + " does not match any certificate in " + files().certificates()));
        all.remove(next);
        all.addFirst(next);
        writeAuthorities(all);
        AtomicFiles.move(files().nextKey(), files().key());
        CertificateAuthority authority = CertificateAuthority.open(files(), clock);
        authority.revoke(List.of());
        if (Files.exists(files().tokenKey())) {
            var _ = new TokenIssuer(authority).replaceKey();
        }
        fleet.refreshComponents();
    }

    @Override
    public RotationStep finish() {
        if (!isUsed()) {
            return isPrepared()
                    ? new RotationStep.OutOfOrder(
                            "the new CA is not in use yet: " + "run `pgbaton security rotate authority use` first")
                    : new RotationStep.Done("only one CA is trusted");
        }
        Runnable action = KeyRotation.unchecked(this::removeFormerCa);
        List<String> notYetRenewed = notYetRenewed();
        if (notYetRenewed.isEmpty()) {
            Instant from = KeyRotation.writtenAt(files().formerKey()).plus(RESIGNING_PERIOD);
            return clock.instant().isBefore(from)
                    ? new RotationStep.TooEarly(
                            "current decisions are signed under the old CA and are signed again once a day: run"
                                    + " this step after " + from,
                            action)
                    : new RotationStep.Due(
                            "stop trusting the old CA and all certificates and tokens issued under it", action);
        }
        String more =
                notYetRenewed.size() > MAX_LISTED ? " and " + (notYetRenewed.size() - MAX_LISTED) + " others" : "";
        return new RotationStep.TooEarly(
                "the certificates of "
                        + String.join(", ", notYetRenewed.subList(0, Math.min(MAX_LISTED, notYetRenewed.size()))) + more
                        + " are still from the old CA: running components renew theirs automatically; run `pgbaton security renew`"
                        + " to renew those stored on this host",
                action);
    }

    /// Returns the identities whose latest valid certificate is not from the current CA.
    private List<String> notYetRenewed() {
        CertificateAuthority authority = CertificateAuthority.open(files(), clock);
        Instant now = clock.instant();
        IssuedCertificates issued = new IssuedCertificates(files());
        Set<BigInteger> revoked = issued.revoked();
        return issued.newest().entrySet().stream()
                .filter(entry -> now.isBefore(entry.getValue().getNotAfter().toInstant()))
                .filter(entry -> !revoked.contains(entry.getValue().getSerialNumber()))
                .filter(entry -> !entry.getValue()
                        .getIssuerX500Principal()
                        .equals(authority.certificate().getSubjectX500Principal()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void removeFormerCa() throws IOException {
        CertificateAuthority authority = CertificateAuthority.open(files(), clock);
        writeAuthorities(List.of(authority.certificate()));
        Files.deleteIfExists(files().formerKey());
        authority.revoke(List.of());
        fleet.refreshComponents();
    }

    @Override
    public Optional<String> progress() {
        return isPrepared()
                ? Optional.of("the new CA is trusted; next: use")
                : isUsed() ? Optional.of("the new CA issues certificates; next: finish") : Optional.empty();
    }
}
