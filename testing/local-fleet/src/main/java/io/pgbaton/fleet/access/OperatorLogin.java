package io.pgbaton.fleet.access;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.fleet.kafka.KafkaTls;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;

/// The administrator credentials that the fleet's tools use to connect to its components. In an insecure fleet,
/// only PostgreSQL requires authentication.
public record OperatorLogin(FleetPlan plan, FleetDirectory folder, Secrets secrets) {

    /// Returns the connection and authentication settings for a Kafka client.
    public Map<String, Object> kafka() {
        Map<String, Object> settings = new HashMap<>(
                plan.secured() ? KafkaTls.in(folder.operatorCredentials()).client() : Map.of());
        settings.put("bootstrap.servers", plan.bootstrapServers());
        return settings;
    }

    /// The JDBC driver's settings for one of the fleet's roles.
    public Properties postgres(String user) {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", user.equals(Secrets.APP) ? secrets.app() : secrets.superuser());
        if (plan.secured()) {
            properties.setProperty("sslmode", "verify-full");
            properties.setProperty("sslrootcert", folder.caCertificate().toString());
        }
        return properties;
    }

    /// Returns the value of the `Authorization` header for service requests.
    public Optional<String> bearer() {
        return token().map(token -> "Bearer " + token);
    }

    public Optional<String> token() {
        if (!plan.secured()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readString(folder.token()).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + folder.token(), e);
        }
    }

    /// Returns the TLS context for services that use TLS.
    public Optional<SSLContext> tls() {
        return plan.secured() && plan.isOnNetwork()
                ? Optional.of(new LiveCredentials(new CredentialsDirectory(folder.operatorCredentials())).context())
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "OperatorLogin[" + folder.root() + "]";
    }
}
