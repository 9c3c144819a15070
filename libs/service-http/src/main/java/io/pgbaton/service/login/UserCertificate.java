package io.pgbaton.service.login;

import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.service.access.Caller;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Authenticates a user by a TLS client certificate, which contains the user's role and clusters.
final class UserCertificate {

    private static final int HEXADECIMAL = 16;

    private UserCertificate() {}

    /// Returns [LoginResult.None] for a node or service certificate, which grants no API access. The certificate is
    /// validated again, because the TLS handshake may have happened long ago.
    static LoginResult read(X509Certificate certificate, Credentials own, Instant now) {
        if (!(Identity.of(certificate).orElse(null) instanceof Identity.Person person)) {
            return new LoginResult.None();
        }
        Optional<AccessRole> role = AccessRole.named(person.role());
        Optional<String> problem = own.trusted()
                .problem(certificate, now, Duration.ZERO)
                .or(() -> person.fleet().equals(own.identity().fleet()) && role.isPresent()
                        ? Optional.empty()
                        : Optional.of("it was issued for " + person.uri()));
        if (problem.isPresent() || role.isEmpty()) {
            return new LoginResult.Rejected(
                    "The certificate of " + person.name() + " is not valid: " + problem.orElse("it has no valid role"));
        }
        return new LoginResult.Accepted(new Caller(
                person.name(),
                List.of(new Grant(role.get(), person.clusters())),
                Caller.CERTIFICATE_PREFIX + certificate.getSerialNumber().toString(HEXADECIMAL),
                certificate.getNotAfter().toInstant()));
    }
}
