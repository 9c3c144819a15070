package io.pgbaton.service;

import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.record.SignatureRules;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.BusSecurity;
import io.pgbaton.kafka.SignedRecords;
import io.pgbaton.kafka.check.PlainPortCheck;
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
    public static final String DEFAULT_BUS = "127.0.0.1:9092";

    private static final String KAFKA = "pgbaton.kafka";

    private final Optional<LiveCredentials> credentials;
    private final Optional<SignedRecords> records;
    private final BusSecurity security;

    private ServiceCredentials() {
        credentials = Optional.empty();
        records = Optional.empty();
        security = BusSecurity.NONE;
    }

    /// Returns an instance for a service without credentials.
    public static ServiceCredentials none() {
        return new ServiceCredentials();
    }

    @Inject
    ServiceCredentials(SecurityConfig config, SmallRyeConfig all) {
        try {
            credentials = config.credentials().map(folder -> new LiveCredentials(new CredentialsFolder(folder)));
            SignatureRules rules = SignatureRules.parse(config.signatures());
            records = credentials.map(own -> SignedRecords.of(own, rules));
            Map<String, String> kafka =
                    all.getOptionalValues(KAFKA, String.class, String.class).orElse(Map.of());
            security = BusSecurity.of(kafka, KAFKA + ".", credentials);
        } catch (CredentialsProblem e) {
            throw new ConfigurationException("pgbaton.security.credentials: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(e.getMessage());
        }
        // Checked here because every Kafka client depends on this bean.
        String servers = all.getOptionalValue("pgbaton.bus", String.class).orElse(DEFAULT_BUS);
        PlainPortCheck.problem(new BusAddress(servers, security), KAFKA + ".").ifPresent(why -> {
            throw new ConfigurationException("pgbaton.bus: cannot use Kafka at " + servers + ": " + why);
        });
    }

    /// Returns the credentials, if configured. Without them, records are not signed and pgbaton provides neither
    /// TLS nor authentication for HTTP.
    public Optional<LiveCredentials> own() {
        return credentials;
    }

    public Optional<SignedRecords> records() {
        return records;
    }

    /// Returns the connection settings for the given bootstrap servers, `host:port[,host:port]`.
    public BusAddress bus(String servers) {
        return new BusAddress(servers, security, records);
    }
}
