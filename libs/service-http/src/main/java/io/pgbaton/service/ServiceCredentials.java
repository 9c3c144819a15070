package io.pgbaton.service;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import io.pgbaton.kafka.PlaintextPortCheck;
import io.pgbaton.kafka.RecordSigning;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;

/// This service's identity and Kafka connection settings. Kafka connections use the service's credentials unless
/// `pgbaton.kafka.…` overrides them.
@ApplicationScoped
public class ServiceCredentials {

    /// The default of `pgbaton.bus`.
    public static final String DEFAULT_BOOTSTRAP_SERVERS = "127.0.0.1:9092";

    private static final String KAFKA_PREFIX = "pgbaton.kafka";

    private final Optional<LiveCredentials> credentials;
    private final Optional<RecordSigning> records;
    private final KafkaSecurity security;

    private ServiceCredentials() {
        credentials = Optional.empty();
        records = Optional.empty();
        security = KafkaSecurity.NONE;
    }

    /// Returns an instance for a service without credentials.
    public static ServiceCredentials none() {
        return new ServiceCredentials();
    }

    @Inject
    ServiceCredentials(SecurityConfig config, SmallRyeConfig all) {
        try {
            credentials =
                    config.credentials().map(directory -> new LiveCredentials(new CredentialsDirectory(directory)));
            SignatureRules rules = SignatureRules.parse(config.signatures());
            records = credentials.map(own -> RecordSigning.of(own, rules));
            Map<String, String> kafka = all.getOptionalValues(KAFKA_PREFIX, String.class, String.class)
                    .orElse(Map.of());
            security = KafkaSecurity.of(kafka, KAFKA_PREFIX + ".", credentials);
        } catch (CredentialsException e) {
            throw new ConfigurationException("pgbaton.security.credentials: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(e.getMessage());
        }
        // Checked here because every Kafka client depends on this bean.
        String servers = all.getOptionalValue("pgbaton.bus", String.class).orElse(DEFAULT_BOOTSTRAP_SERVERS);
        PlaintextPortCheck.problem(new KafkaEndpoint(servers, security), KAFKA_PREFIX + ".")
                .ifPresent(reason -> {
                    throw new ConfigurationException("pgbaton.bus: cannot use Kafka at " + servers + ": " + reason);
                });
    }

    /// Returns the credentials, if configured. Without them, records are not signed and pgbaton provides neither
    /// TLS nor authentication for HTTP.
    public Optional<LiveCredentials> own() {
        return credentials;
    }

    public Optional<RecordSigning> records() {
        return records;
    }

    /// Returns the connection settings for the given bootstrap servers, `host:port[,host:port]`.
    public KafkaEndpoint kafkaEndpoint(String servers) {
        return new KafkaEndpoint(servers, security, records);
    }
}
