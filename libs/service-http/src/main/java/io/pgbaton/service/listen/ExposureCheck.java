package io.pgbaton.service.listen;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.service.AuditTrail;
import io.pgbaton.service.SecurityConfig;
import io.pgbaton.service.login.CallerAuthenticator;
import io.pgbaton.service.settings.SettingsCheck;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prevents a service from starting on a non-loopback address without TLS and authentication, unless its
/// configuration explicitly allows it.
@ApplicationScoped
public class ExposureCheck {

    private static final Logger LOG = LoggerFactory.getLogger(ExposureCheck.class);
    private static final String PLAINTEXT_ENABLED = "enabled";

    private final Optional<String> problem;
    private final boolean insecureAllowed;

    private ExposureCheck() {
        this.problem = Optional.empty();
        this.insecureAllowed = false;
    }

    @Inject
    ExposureCheck(
            SecurityConfig config,
            CallerAuthenticator logins,
            @ConfigProperty(name = "quarkus.http.host") String host,
            @ConfigProperty(name = "quarkus.http.insecure-requests", defaultValue = PLAINTEXT_ENABLED)
                    String insecureRequests) {
        this.problem =
                new Exposure(host, !insecureRequests.equalsIgnoreCase(PLAINTEXT_ENABLED), logins.isEnabled()).problem();
        this.insecureAllowed = config.insecure();
    }

    /// Returns the check for a service that listens only on loopback.
    public static ExposureCheck onLoopback() {
        return new ExposureCheck();
    }

    void validate(@Observes SettingsCheck.Requested check) {
        requireAllowed();
    }

    private void requireAllowed() {
        if (problem.isPresent() && !insecureAllowed) {
            throw new ConfigurationException(problem.get() + ". To start anyway, set pgbaton.security.insecure=true");
        }
    }

    /// Runs before the observers that start any work. The port opens after them.
    void check(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent event, AuditTrail audit) {
        requireAllowed();
        problem.ifPresent(line -> {
            LOG.warn(line);
            audit.publish(EventKind.CONFIG_INSECURE, ClusterId.FLEET, line, Map.of());
        });
    }

    /// Returns one warning for each security problem of the listener.
    public List<String> warnings() {
        return problem.stream().toList();
    }
}
