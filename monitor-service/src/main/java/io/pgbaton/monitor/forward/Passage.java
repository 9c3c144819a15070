package io.pgbaton.monitor.forward;

import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.service.problem.Problem;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The addresses of a proxied service, and whether it requires authentication.
record Passage(OtherService service, List<URI> places, boolean hasLogin) {

    /// Returns the error that prevents proxying a request with or without a token, if any.
    Optional<Problem> problem(boolean hasToken) {
        String setting = "pgbaton." + service.name().toLowerCase(Locale.ROOT) + ".url";
        if (places.isEmpty()) {
            return Optional.of(Problem.of(
                    503,
                    "the address of the " + service.title() + " is not configured: set " + setting
                            + " in the monitor's configuration"));
        }
        if (hasLogin && !hasToken) {
            return Optional.of(Problem.of(
                    403,
                    "the " + service.title() + " requires authentication, and a client certificate cannot be forwarded: open "
                            + CertificateExchange.PATH + " to exchange the certificate for a token, or send the request directly to "
                            + places.getFirst()));
        }
        return hasToken && !places.stream().allMatch(Passage::isPrivate)
                ? Optional.of(Problem.of(
                        503,
                        "refusing to send your token unencrypted to the " + service.title() + ": set " + setting
                                + " to an https:// URL in the monitor's configuration"))
                : Optional.empty();
    }

    private static boolean isPrivate(URI address) {
        return "https".equals(address.getScheme()) || CertificateHosts.isLoopback(String.valueOf(address.getHost()));
    }
}
