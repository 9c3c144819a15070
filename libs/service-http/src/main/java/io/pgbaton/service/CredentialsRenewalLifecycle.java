package io.pgbaton.service;

import io.pgbaton.credentials.renewal.CredentialsRenewal;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Optional;

/// Renews this service's credentials automatically while the service runs.
@ApplicationScoped
class CredentialsRenewalLifecycle {

    private final Optional<CredentialsRenewal> renewal;

    CredentialsRenewalLifecycle(ServiceCredentials credentials) {
        renewal = credentials.own().map(CredentialsRenewal::new);
    }

    void start(@Observes StartupEvent event) {
        renewal.ifPresent(CredentialsRenewal::start);
    }

    void stop(@Observes ShutdownEvent event) {
        renewal.ifPresent(CredentialsRenewal::close);
    }
}
