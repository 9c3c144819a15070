package io.pgbaton.authority.rotation;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.authority.SecurityFolder;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.FreshKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Rotates the decision-signing keys of the failover services on this host. The next key is created in advance and
/// is trusted by every component that trusts the CA, so it can be activated while the CA is offline.
public record DecisionRotation(SecurityFolder fleet, InstantSource clock) implements KeyRotation {

    private static final String FORMER = "decision-former.crt";
    /// A service checks its files once a second, and revocation times are truncated to whole seconds.
    private static final Duration NOTICED = Duration.ofSeconds(2);

    private List<CredentialsFolder> deciding() {
        return fleet.parts().stream()
                .filter(part -> Files.exists(part.decisions().certificate()))
                .toList();
    }

    private static boolean hasNext(CredentialsFolder part) {
        return Files.exists(part.nextDecisions().certificate());
    }

    private static Path former(CredentialsFolder part) {
        return part.path().resolve(FORMER);
    }

    @Override
    public RotationStep prepare() {
        List<CredentialsFolder> without =
                deciding().stream().filter(part -> !hasNext(part)).toList();
        return without.isEmpty()
                ? new RotationStep.Done("the next decision key already exists")
                : new RotationStep.Due("create the next decision key in " + shown(without), () -> {
                    NewCredentials credentials =
                            new NewCredentials(Authority.open(fleet.authority(), clock), NewCredentials.USUAL_LIFE);
                    without.forEach(part -> SecurityFolder.identityOf(part)
                            .ifPresent(identity -> credentials.writeNextDecisions(identity, part)));
                });
    }

    @Override
    public RotationStep use() {
        List<CredentialsFolder> all =
                deciding().stream().filter(DecisionRotation::hasNext).toList();
        if (all.isEmpty()) {
            return deciding().stream().anyMatch(part -> Files.exists(former(part)))
                    ? new RotationStep.Done("decisions are signed with the new key")
                    : new RotationStep.OutOfOrder("there is no next decision key on this host: "
                            + "run `pgbaton security rotate decisions prepare` first");
        }
        return new RotationStep.Due(
                "sign decisions with the next key in " + shown(all), KeyRotation.writing(() -> {
                    for (CredentialsFolder part : all) {
                        remember(part);
                        part.decisions().takeOver(part.nextDecisions());
                    }
                }));
    }

    private static void remember(CredentialsFolder part) throws IOException {
        String before = Files.exists(former(part)) ? Files.readString(former(part)) : "";
        String present = Files.readString(part.decisions().certificate());
        PemFile.write(former(part), before.contains(present) ? before : before + present);
    }

    /// Whether [#use] was interrupted, so that the key it was replacing is still the signing key.
    private static boolean isHalfUsed(CredentialsFolder part) {
        return Files.exists(former(part))
                && serials(former(part)).containsAll(serials(part.decisions().certificate()));
    }

    @Override
    public RotationStep finish() {
        List<CredentialsFolder> half =
                deciding().stream().filter(DecisionRotation::isHalfUsed).toList();
        if (!half.isEmpty()) {
            return new RotationStep.OutOfOrder("the next decision key is not in use yet in " + shown(half)
                    + ": run `pgbaton security rotate decisions use` to complete the interrupted step");
        }
        List<CredentialsFolder> all =
                deciding().stream().filter(part -> !older(part).isEmpty()).toList();
        return all.isEmpty()
                ? new RotationStep.Done("all older decision keys are revoked")
                : new RotationStep.Due(
                        "revoke the older decision keys; decisions that they have already signed remain valid",
                        KeyRotation.writing(() -> {
                            Authority authority = Authority.open(fleet.authority(), clock);
                            awaitTheNewKey(all);
                            for (CredentialsFolder part : all) {
                                authority.revoke(older(part));
                                Files.deleteIfExists(former(part));
                            }
                            fleet.tellParts();
                        }));
    }

    /// Returns the keys replaced by [#use] or by renewals. They are valid until they expire and may have been
    /// stolen.
    private List<BigInteger> older(CredentialsFolder part) {
        List<BigInteger> older = new ArrayList<>(Files.exists(former(part)) ? serials(former(part)) : List.of());
        if (Files.isDirectory(fleet.authority().issued())) {
            X509Certificate present =
                    PemFile.certificates(part.decisions().certificate()).getFirst();
            List<BigInteger> next = hasNext(part) ? serials(part.nextDecisions().certificate()) : List.of();
            Identity.of(present).stream()
                    .flatMap(own -> new IssuedCertificates(fleet.authority()).notRevoked(own).stream())
                    .filter(one -> FreshKeys.isForDecisions(one.getPublicKey()))
                    // a newer certificate belongs to a renewal in progress
                    .filter(one -> one.getNotBefore()
                            .toInstant()
                            .isBefore(present.getNotBefore().toInstant()))
                    .map(X509Certificate::getSerialNumber)
                    .filter(serial -> !next.contains(serial))
                    .forEach(older::add);
        }
        return older;
    }

    private static Instant replacedAt(CredentialsFolder part) {
        return Stream.of(former(part), part.decisions().certificate())
                .filter(Files::exists)
                .map(KeyRotation::writtenAt)
                .max(Instant::compareTo)
                .orElseThrow();
    }

    /// Waits until the services have loaded the new key, so that no record signed with the old key is rejected.
    private static void awaitTheNewKey(List<CredentialsFolder> parts) {
        Instant now = Instant.now();
        Duration left = parts.stream()
                .map(part -> Duration.between(now, replacedAt(part).plus(NOTICED)))
                .max(Duration::compareTo)
                .filter(wait -> wait.compareTo(NOTICED) <= 0)
                .orElse(NOTICED);
        long end = System.nanoTime() + left.toNanos();
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private static List<BigInteger> serials(Path file) {
        return PemFile.certificates(file).stream()
                .map(X509Certificate::getSerialNumber)
                .toList();
    }

    private static String shown(List<CredentialsFolder> parts) {
        return String.join(
                ", ", parts.stream().map(part -> part.path().toString()).toList());
    }

    @Override
    public Optional<String> underWay() {
        if (deciding().stream().anyMatch(DecisionRotation::isHalfUsed)) {
            return Optional.of("the switch to the next key was interrupted; next: use");
        }
        return deciding().stream().anyMatch(part -> Files.exists(former(part)))
                ? Optional.of("decisions are signed with a new key; next: finish")
                : Optional.empty();
    }
}
