package io.pgbaton.failover.enrol;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.AuthorityJournal;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.KnownHosts;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.authority.join.CredentialsIssuer;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.Identity;
import io.pgbaton.service.AuditTrail;
import io.pgbaton.service.SecurityConfig;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The CA in `pgbaton.security.authority`, if this instance has one.
@ApplicationScoped
class FleetAuthority {

    private static final Logger LOG = LoggerFactory.getLogger(FleetAuthority.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    private final InstantSource clock = InstantSource.system();
    private final Optional<AuthorityFolder> folder;
    private final JournalTeller.Audience audience;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pgbaton-authority").unstarted(this::run);

    @Inject
    FleetAuthority(SecurityConfig config, AuditTrail audit) {
        this(config.authority().map(AuthorityFolder::new), audit::tell);
    }

    FleetAuthority(Optional<AuthorityFolder> folder, JournalTeller.Audience audience) {
        this.folder = folder;
        this.audience = audience;
    }

    /// Returns the issuer of login tokens. Throws [CredentialsProblem] if the CA's key is not on this host.
    Optional<TokenIssuer> tokens() {
        return folder.map(files -> new TokenIssuer(Authority.open(files, clock)));
    }

    /// Whether `host` is listed in the certificate of one of this fleet's monitors.
    boolean isMonitor(String host) {
        try {
            return folder.isPresent() && new KnownHosts(folder.get().hosts()).isOf(host, Identity.Kind.MONITOR);
        } catch (IOException e) {
            return false;
        }
    }

    Optional<CredentialsIssuer> issuer() {
        return folder.map(files -> new CredentialsIssuer(files, clock));
    }

    void start(@Observes StartupEvent event) {
        if (folder.isPresent()) {
            thread.start();
        }
    }

    void stop(@Observes ShutdownEvent event) {
        thread.interrupt();
    }

    private void run() {
        AuthorityFolder files = folder.orElseThrow();
        JournalTeller teller = new JournalTeller(new AuthorityJournal(files, clock), audience);
        String last = "";
        try {
            new IssuedCertificates(files).forgetEnded(clock.instant());
        } catch (CredentialsProblem e) {
            LOG.warn("Failed to remove expired certificates from pgbaton.security.authority: {}", e.getMessage());
        }
        while (!Thread.currentThread().isInterrupted()) {
            String problem = teller.look().orElse("");
            if (!problem.equals(last) && !problem.isEmpty()) {
                LOG.warn("Failed to publish the CA journal as events: {}", problem);
            }
            last = problem;
            try {
                Thread.sleep(LOOK_EVERY);
            } catch (InterruptedException _) {
                return;
            }
        }
    }
}
