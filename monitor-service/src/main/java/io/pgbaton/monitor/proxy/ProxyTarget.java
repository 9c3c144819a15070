package io.pgbaton.monitor.proxy;

import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.service.problem.Problem;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The addresses of a proxied service, and whether it requires authentication.
record ProxyTarget(ProxiedService service, List<URI> addresses, boolean requiresLogin) {

    /// Returns the error that prevents proxying a request with or without a token, if any.
    Optional<Problem> problem(boolean hasToken) {
        String setting = "pgbaton." + service.name().toLowerCase(Locale.ROOT) + ".url";
        if (addresses.isEmpty()) {
            return Optional.of(Problem.of(
                    503,
                    "the address of the " + service.title() + " is not configured: set " + setting
                            + " in the monitor's configuration"));
        }
        if (requiresLogin && !hasToken) {
            return Optional.of(Problem.of(
                    403,
                    "the " + service.title()
                            + " requires authentication, and a client certificate cannot be forwarded: open "
                            + CertificateExchange.PATH
                            + " to exchange the certificate for a token, or send the request directly to "
                            + addresses.getFirst()));
        }
        return hasToken && !addresses.stream().allMatch(ProxyTarget::isConfidential)
                ? Optional.of(Problem.of(
                        503,
                        "refusing to send your token unencrypted to the " + service.title() + ": set " + setting
                                + " to an https:// URL in the monitor's configuration"))
                : Optional.empty();
    }

    private static boolean isConfidential(URI address) {
        return "https".equals(address.getScheme()) || CertificateHosts.isLoopback(String.valueOf(address.getHost()));
    }
}
