package io.pgbaton.authority.rotation;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Rotates the key that signs login tokens. Each token carries its signing certificate, so the key needs no
/// distribution.
public record TokenRotation(SecurityDirectory fleet, InstantSource clock) implements KeyRotation {

    private TokenIssuer issuer() {
        return new TokenIssuer(CertificateAuthority.open(fleet.authority(), clock));
    }

    /// Returns the serial numbers of token keys that are out of use but still valid.
    private List<BigInteger> former() {
        if (!Files.exists(fleet.authority().tokenCertificate())) {
            return List.of();
        }
        BigInteger current =
                PemFile.certificate(fleet.authority().tokenCertificate()).getSerialNumber();
        return new IssuedCertificates(fleet.authority())
                .valid(issuer().identity(), clock.instant()).stream()
                        .map(X509Certificate::getSerialNumber)
                        .filter(serial -> !serial.equals(current))
                        .toList();
    }

    /// Whether a rotation created the current key. A key is also replaced automatically when a token would outlive
    /// it, but that is no response to a compromise.
    private boolean isReplaced() {
        Path marker = fleet.authority().tokenRotation();
        try {
            return Files.exists(marker)
                    && Files.readString(marker)
                            .equals(IssuedCertificates.hex(
                                    PemFile.certificate(fleet.authority().tokenCertificate())
                                            .getSerialNumber()));
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + marker + ": " + e.getMessage());
        }
    }

    @Override
    public RotationStep prepare() {
        return new RotationStep.Done("nothing to prepare: each token carries the certificate needed to verify it");
    }

    @Override
    public RotationStep use() {
        return isReplaced() && !former().isEmpty()
                ? new RotationStep.Done("new tokens are signed with a new key")
                : new RotationStep.Due(
                        "sign new tokens with a new key; existing tokens remain valid", KeyRotation.unchecked(() -> {
                            String serial = IssuedCertificates.hex(issuer().replaceKey());
                            PrivateFile.write(fleet.authority().tokenRotation(), serial);
                        }));
    }

    @Override
    public RotationStep finish() {
        List<BigInteger> former = former();
        if (former.isEmpty()) {
            return new RotationStep.Done("all older token keys are revoked");
        }
        return Files.exists(fleet.authority().tokenRotation())
                ? new RotationStep.Due("revoke all tokens signed with an older key", KeyRotation.unchecked(() -> {
                    CertificateAuthority.open(fleet.authority(), clock).revoke(former);
                    Files.delete(fleet.authority().tokenRotation());
                    fleet.refreshComponents();
                }))
                : new RotationStep.OutOfOrder(
                        "the token key has not been replaced yet: " + "run `pgbaton security rotate tokens use` first");
    }

    @Override
    public Optional<String> progress() {
        return Files.exists(fleet.authority().tokenRotation()) && !former().isEmpty()
                ? Optional.of("tokens are signed with a new key; next: finish")
                : Optional.empty();
    }
}
