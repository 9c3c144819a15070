package io.pgbaton.authority.rotation;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.SecurityFolder;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Rotates the key that signs login tokens. Each token carries its signing certificate, so the key needs no
/// distribution.
public record TokenRotation(SecurityFolder fleet, InstantSource clock) implements KeyRotation {

    private TokenIssuer issuer() {
        return new TokenIssuer(Authority.open(fleet.authority(), clock));
    }

    /// Returns the serial numbers of token keys that are out of use but still valid.
    private List<BigInteger> former() {
        if (!Files.exists(fleet.authority().tokenCertificate())) {
            return List.of();
        }
        BigInteger present = PemFile.certificates(fleet.authority().tokenCertificate())
                .getFirst()
                .getSerialNumber();
        return new IssuedCertificates(fleet.authority())
                .inForce(issuer().identity(), clock.instant()).stream()
                        .map(X509Certificate::getSerialNumber)
                        .filter(serial -> !serial.equals(present))
                        .toList();
    }

    /// Whether a rotation created the current key. A key is also replaced automatically when a token would outlive
    /// it, but that is no response to a compromise.
    private boolean isReplaced() {
        Path made = fleet.authority().tokenRotation();
        try {
            return Files.exists(made)
                    && Files.readString(made)
                            .equals(IssuedCertificates.hex(
                                    PemFile.certificates(fleet.authority().tokenCertificate())
                                            .getFirst()
                                            .getSerialNumber()));
        } catch (IOException e) {
            throw new CredentialsProblem("failed to read " + made + ": " + e.getMessage());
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
                        "sign new tokens with a new key; existing tokens remain valid",
                        KeyRotation.writing(() -> {
                            String made = IssuedCertificates.hex(issuer().replaceKey());
                            PrivateFile.write(
                                    fleet.authority().tokenRotation(), made.getBytes(StandardCharsets.US_ASCII));
                        }));
    }

    @Override
    public RotationStep finish() {
        List<BigInteger> former = former();
        if (former.isEmpty()) {
            return new RotationStep.Done("all older token keys are revoked");
        }
        return Files.exists(fleet.authority().tokenRotation())
                ? new RotationStep.Due(
                        "revoke all tokens signed with an older key", KeyRotation.writing(() -> {
                            Authority.open(fleet.authority(), clock).revoke(former);
                            Files.delete(fleet.authority().tokenRotation());
                            fleet.tellParts();
                        }))
                : new RotationStep.OutOfOrder("the token key has not been replaced yet: "
                        + "run `pgbaton security rotate tokens use` first");
    }

    @Override
    public Optional<String> underWay() {
        return Files.exists(fleet.authority().tokenRotation()) && !former().isEmpty()
                ? Optional.of("tokens are signed with a new key; next: finish")
                : Optional.empty();
    }
}
