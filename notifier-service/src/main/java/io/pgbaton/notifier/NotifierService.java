package io.pgbaton.notifier;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.notifier.config.NotifierConfig;
import io.pgbaton.notifier.config.SubscriptionsFile;
import io.pgbaton.notifier.config.SubscriptionsReloader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.jdbc.Migrations;
import io.pgbaton.service.settings.KnownSettings;
import io.pgbaton.service.settings.SettingsCheck;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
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
    private static final int EXIT_INVALID_CONFIGURATION = 2;
    private static final String AUTO = "auto";
    private static final String KAFKA = "pgbaton.kafka";

    private final NotifierConfig config;
    private final DataSource database;
    private final Flyway migration;
    private final MeterRegistry meters;
    private final KafkaEndpoint bus;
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
        this.bus = credentials.kafkaEndpoint(config.bus());
    }

    @Produces
    static KnownSettings knownSettings() {
        return new KnownSettings(List.of(NotifierConfig.class), List.of());
    }

    void validate(@Observes SettingsCheck.Requested check) throws InvalidSubscriptionsException {
        Notifier.schedule(config.retry());
        new SubscriptionsFile(Path.of(config.subscriptions()), System::getenv).read();
    }

    void start(@Observes StartupEvent event, NotifierChannel events) {
        bus.warning(KAFKA + ".").ifPresent(LOG::warn);
        Path file = Path.of(config.subscriptions());
        try {
            SubscriptionsReloader subscriptions =
                    new SubscriptionsReloader(new SubscriptionsFile(file, System::getenv));
            Notifier started = new Notifier(
                    config,
                    new Notifier.Resources(bus, database, () -> Migrations.apply(migration), meters, instance()),
                    subscriptions);
            notifier = started;
            started.start(events);
        } catch (InvalidSubscriptionsException e) {
            LOG.error("{}", e.getMessage());
            Quarkus.asyncExit(EXIT_INVALID_CONFIGURATION);
        }
    }

    void stop(@Observes ShutdownEvent event) throws InterruptedException {
        if (notifier != null) {
            notifier.stop();
        }
    }

    /// Returns empty until the notifier has started.
    public Optional<NotifierOperations> operations() {
        return Optional.ofNullable(notifier).map(Notifier::operations);
    }

    public boolean isAlive() {
        return notifier != null && notifier.isAlive();
    }

    public boolean isReady() {
        return notifier != null && notifier.isReady();
    }

    private String instance() {
        String configured = config.instance();
        return configured.startsWith(AUTO) ? hostName() + configured.substring(AUTO.length()) : configured;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }
}
