package io.pgbaton.notifier;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.notifier.config.NotifierConfig;
import io.pgbaton.notifier.config.SubscriptionsFile;
import io.pgbaton.notifier.config.SubscriptionsWatch;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.operate.Operations;
import io.pgbaton.service.ServiceCredentials;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ties the notifier to the Quarkus lifecycle. An invalid subscriptions file logs one error and stops the service.
@ApplicationScoped
public class NotifierService {

    private static final Logger LOG = LoggerFactory.getLogger(NotifierService.class);
    private static final int WRONG_CONFIGURATION = 2;
    private static final String AUTO = "auto";
    private static final String KAFKA = "pgbaton.kafka";

    private final NotifierConfig config;
    private final DataSource database;
    private final Flyway migration;
    private final MeterRegistry meters;
    private final BusAddress bus;
    private @Nullable Notifier notifier;

    NotifierService(
            NotifierConfig config,
            DataSource database,
            Flyway migration,
            MeterRegistry meters,
            ServiceCredentials credentials) {
        this.config = config;
        this.database = database;
        this.migration = migration;
        this.meters = meters;
        this.bus = credentials.bus(config.bus());
    }

    void start(@Observes StartupEvent event, NotifierChannel events) {
        bus.warning(KAFKA + ".").ifPresent(LOG::warn);
        Path file = Path.of(config.subscriptions());
        try {
            SubscriptionsWatch subscriptions = new SubscriptionsWatch(new SubscriptionsFile(file, System::getenv));
            Notifier started = new Notifier(
                    config,
                    new Notifier.Resources(bus, database, migration::migrate, meters, instance()),
                    subscriptions);
            notifier = started;
            started.start(events);
        } catch (InvalidSubscriptions e) {
            LOG.error("{}", e.getMessage());
            Quarkus.asyncExit(WRONG_CONFIGURATION);
        }
    }

    void stop(@Observes ShutdownEvent event) throws InterruptedException {
        if (notifier != null) {
            notifier.stop();
        }
    }

    /// Returns empty until the notifier has started.
    public Optional<Operations> operations() {
        return Optional.ofNullable(notifier).map(Notifier::operations);
    }

    public boolean isAlive() {
        return notifier != null && notifier.isAlive();
    }

    public boolean isReady() {
        return notifier != null && notifier.isReady();
    }

    private String instance() {
        String given = config.instance();
        return given.startsWith(AUTO) ? hostName() + given.substring(AUTO.length()) : given;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }
}
