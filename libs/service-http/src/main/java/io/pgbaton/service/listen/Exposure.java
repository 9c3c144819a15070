package io.pgbaton.service.listen;

import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.service.SecurityConfig.Choice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How exposed a service is to the network. `host` is its listen address.
record Exposure(String host, boolean hasTls, boolean hasLogin) {

    /// On loopback, TLS protects nothing and only causes a browser warning about an unknown CA.
    static boolean wantsTls(Choice https, boolean hasCredentials, String host) {
        return switch (https) {
            case ON -> true;
            case OFF -> false;
            case AUTO -> hasCredentials && !isLoopback(host);
        };
    }

    static boolean isLoopback(String host) {
        return CertificateHosts.isLoopback(host);
    }

    /// Describes the missing protection and how to enable it. Empty if nothing is missing or the service listens on
    /// loopback.
    Optional<String> problem() {
        List<String> missing = new ArrayList<>();
        if (!hasTls) {
            missing.add("TLS");
        }
        if (!hasLogin) {
            missing.add("authentication");
        }
        return isLoopback(host) || missing.isEmpty()
                ? Optional.empty()
                : Optional.of("This service listens on " + host + " without " + String.join(" and ", missing)
                        + ". Set pgbaton.security.credentials (created by `pgbaton security init`), or set"
                        + " quarkus.http.host=127.0.0.1");
    }
}
