package io.pgbaton.failover.http;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CaJournal;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsIssuer;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.KnownHosts;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.service.AuditTrail;
import io.pgbaton.service.SecurityConfig;
import io.pgbaton.service.ServiceCredentials;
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
class LocalCertificateAuthority {

    private static final Logger LOG = LoggerFactory.getLogger(LocalCertificateAuthority.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int POLLS_PER_COPY = 3;

    private final InstantSource clock = InstantSource.system();
    private final Optional<CaDirectory> directory;
    private final CaJournalPublisher.EventSink sink;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pgbaton-authority").unstarted(this::run);

    private Optional<CaReplicator> replicator = Optional.empty();

    @Inject
    LocalCertificateAuthority(SecurityConfig config, AuditTrail audit) {
        this(config.authority().map(CaDirectory::new), audit::publish);
    }

    LocalCertificateAuthority(Optional<CaDirectory> directory, CaJournalPublisher.EventSink sink) {
        this.directory = directory;
        this.sink = sink;
    }

    /// Returns the issuer of login tokens. Throws [CredentialsException] if the CA's key is not on this host.
    Optional<TokenIssuer> tokens() {
        return directory.map(files -> new TokenIssuer(CertificateAuthority.open(files, clock)));
    }

    /// Whether `host` is listed in the certificate of one of this fleet's monitors.
    boolean isMonitor(String host) {
        try {
            return directory.isPresent()
                    && new KnownHosts(directory.get().hosts()).belongsToService(host, Identity.Kind.MONITOR);
        } catch (IOException e) {
            return false;
        }
    }

    Optional<CredentialsIssuer> issuer() {
        return directory.map(files -> new CredentialsIssuer(files, clock));
    }

    Optional<CaDirectory> directory() {
        return directory;
    }

    void start(@Observes StartupEvent event, ServiceCredentials credentials) {
        replicator = directory.flatMap(files -> credentials.own().map(own -> new CaReplicator(files, own, clock)));
        if (directory.isPresent()) {
            thread.start();
        }
    }

    void stop(@Observes ShutdownEvent event) {
        thread.interrupt();
    }

    private void run() {
        CaDirectory files = directory.orElseThrow();
        CaJournalPublisher publisher = new CaJournalPublisher(new CaJournal(files, clock), sink);
        String last = "";
        long round = 0;
        try {
            new IssuedCertificates(files).deleteExpired(clock.instant());
        } catch (CredentialsException e) {
            LOG.warn("Failed to remove expired certificates from pgbaton.security.authority: {}", e.getMessage());
        }
        while (!Thread.currentThread().isInterrupted()) {
            String problem = publisher.poll().orElse("");
            if (!problem.equals(last) && !problem.isEmpty()) {
                LOG.warn("Failed to publish the CA journal as events: {}", problem);
            }
            last = problem;
            if (round++ % POLLS_PER_COPY == 0) {
                replicator.ifPresent(CaReplicator::poll);
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException _) {
                return;
            }
        }
    }
}
