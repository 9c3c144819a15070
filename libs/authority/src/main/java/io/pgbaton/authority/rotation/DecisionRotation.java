package io.pgbaton.authority.rotation;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.KeyPairs;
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
public record DecisionRotation(SecurityDirectory fleet, InstantSource clock) implements KeyRotation {

    private static final String FORMER = "decision-former.crt";
    /// A service checks its files once a second, and revocation times are truncated to whole seconds.
    private static final Duration RELOAD_DELAY = Duration.ofSeconds(2);

    private List<CredentialsDirectory> failoverServices() {
        return fleet.components().stream()
                .filter(component -> Files.exists(component.decisions().certificate()))
                .toList();
    }

    private static boolean hasNext(CredentialsDirectory component) {
        return Files.exists(component.nextDecisions().certificate());
    }

    private static Path former(CredentialsDirectory component) {
        return component.path().resolve(FORMER);
    }

    @Override
    public RotationStep prepare() {
        List<CredentialsDirectory> missingNext = failoverServices().stream()
                .filter(component -> !hasNext(component))
                .toList();
        return missingNext.isEmpty()
                ? new RotationStep.Done("the next decision key already exists")
                : new RotationStep.Due("create the next decision key in " + joinPaths(missingNext), () -> {
                    CredentialsWriter credentials = new CredentialsWriter(
                            CertificateAuthority.open(fleet.authority(), clock), CredentialsWriter.DEFAULT_VALIDITY);
                    missingNext.forEach(component -> SecurityDirectory.identityOf(component)
                            .ifPresent(identity -> credentials.writeNextDecisions(identity, component)));
                });
    }

    @Override
    public RotationStep use() {
        List<CredentialsDirectory> all =
                failoverServices().stream().filter(DecisionRotation::hasNext).toList();
        if (all.isEmpty()) {
            return failoverServices().stream().anyMatch(component -> Files.exists(former(component)))
                    ? new RotationStep.Done("decisions are signed with the new key")
                    : new RotationStep.OutOfOrder("there is no next decision key on this host: "
                            + "run `pgbaton security rotate decisions prepare` first");
        }
        return new RotationStep.Due(
                "sign decisions with the next key in " + joinPaths(all), KeyRotation.unchecked(() -> {
                    for (CredentialsDirectory component : all) {
                        recordFormer(component);
                        component.decisions().replaceWith(component.nextDecisions());
                    }
                }));
    }

    private static void recordFormer(CredentialsDirectory component) throws IOException {
        String before = Files.exists(former(component)) ? Files.readString(former(component)) : "";
        String current = Files.readString(component.decisions().certificate());
        PemFile.write(former(component), before.contains(current) ? before : before + current);
    }

    /// Whether [#use] was interrupted, so that the key it was replacing is still the signing key.
    private static boolean isInterrupted(CredentialsDirectory component) {
        return Files.exists(former(component))
                && serials(former(component))
                        .containsAll(serials(component.decisions().certificate()));
    }

    @Override
    public RotationStep finish() {
        List<CredentialsDirectory> interrupted = failoverServices().stream()
                .filter(DecisionRotation::isInterrupted)
                .toList();
        if (!interrupted.isEmpty()) {
            return new RotationStep.OutOfOrder("the next decision key is not in use yet in " + joinPaths(interrupted)
                    + ": run `pgbaton security rotate decisions use` to complete the interrupted step");
        }
        List<CredentialsDirectory> all = failoverServices().stream()
                .filter(component -> !older(component).isEmpty())
                .toList();
        return all.isEmpty()
                ? new RotationStep.Done("all older decision keys are revoked")
                : new RotationStep.Due(
                        "revoke the older decision keys; decisions that they have already signed remain valid",
                        KeyRotation.unchecked(() -> {
                            CertificateAuthority authority = CertificateAuthority.open(fleet.authority(), clock);
                            awaitReload(all);
                            for (CredentialsDirectory component : all) {
                                authority.revoke(older(component));
                                Files.deleteIfExists(former(component));
                            }
                            fleet.refreshComponents();
                        }));
    }

    /// Returns the keys replaced by [#use] or by renewals. They are valid until they expire and may have been
    /// stolen.
    private List<BigInteger> older(CredentialsDirectory component) {
        List<BigInteger> older =
                new ArrayList<>(Files.exists(former(component)) ? serials(former(component)) : List.of());
        if (Files.isDirectory(fleet.authority().issued())) {
            X509Certificate current = PemFile.certificate(component.decisions().certificate());
            List<BigInteger> next =
                    hasNext(component) ? serials(component.nextDecisions().certificate()) : List.of();
            Identity.of(current).stream()
                    .flatMap(owner -> new IssuedCertificates(fleet.authority()).notRevoked(owner).stream())
                    .filter(certificate -> KeyPairs.isForDecisions(certificate.getPublicKey()))
                    // a newer certificate belongs to a renewal in progress
                    .filter(certificate -> certificate
                            .getNotBefore()
                            .toInstant()
                            .isBefore(current.getNotBefore().toInstant()))
                    .map(X509Certificate::getSerialNumber)
                    .filter(serial -> !next.contains(serial))
                    .forEach(older::add);
        }
        return older;
    }

    private static Instant replacedAt(CredentialsDirectory component) {
        return Stream.of(former(component), component.decisions().certificate())
                .filter(Files::exists)
                .map(KeyRotation::writtenAt)
                .max(Instant::compareTo)
                .orElseThrow();
    }

    /// Waits until the services have loaded the new key, so that no record signed with the old key is rejected.
    private static void awaitReload(List<CredentialsDirectory> components) {
        Instant now = Instant.now();
        Duration remaining = components.stream()
                .map(component -> Duration.between(now, replacedAt(component).plus(RELOAD_DELAY)))
                .max(Duration::compareTo)
                .filter(wait -> wait.compareTo(RELOAD_DELAY) <= 0)
                .orElse(RELOAD_DELAY);
        long deadline = System.nanoTime() + remaining.toNanos();
        while (System.nanoTime() < deadline) {
            LockSupport.parkNanos(deadline - System.nanoTime());
        }
    }

    private static List<BigInteger> serials(Path file) {
        return PemFile.certificates(file).stream()
                .map(X509Certificate::getSerialNumber)
                .toList();
    }

    private static String joinPaths(List<CredentialsDirectory> components) {
        return String.join(
                ", ",
                components.stream()
                        .map(component -> component.path().toString())
                        .toList());
    }

    @Override
    public Optional<String> progress() {
        if (failoverServices().stream().anyMatch(DecisionRotation::isInterrupted)) {
            return Optional.of("the switch to the next key was interrupted; next: use");
        }
        return failoverServices().stream().anyMatch(component -> Files.exists(former(component)))
                ? Optional.of("decisions are signed with a new key; next: finish")
                : Optional.empty();
    }
}
