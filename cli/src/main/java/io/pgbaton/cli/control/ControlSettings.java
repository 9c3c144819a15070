package io.pgbaton.cli.control;

import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The choices of `pgbaton init`, from which the configuration files follow.
///
/// @param kafka the bootstrap servers, or null for the embedded broker
/// @param history the JDBC URL of the history database, or null for a local one
record ControlSettings(
        String fleet,
        String host,
        @Nullable String kafka,
        @Nullable String history) {

    static final int KAFKA_PORT = ControlHosts.KAFKA_PORT;
    static final int CONTROLLER_PORT = 8746;
    static final int HISTORY_PORT = 8744;
    static final SecurityDirectory SECURITY = new SecurityDirectory(HostFiles.ETC.resolve("security"));

    static final JsonFile<ControlSettings> STORED =
            new JsonFile<>(SetupPlan.DIRECTORY.resolve("init.json"), ControlSettings.class);
    static final String JDBC_URL = "quarkus.datasource.jdbc.url";

    static Path file(Identity.Kind service) {
        return HostFiles.ETC.resolve(service.word() + ".properties");
    }

    ControlSettings on(String otherHost) {
        return new ControlSettings(fleet, otherHost, kafka, history);
    }

    CredentialsDirectory credentials(Identity.Kind service) {
        return SECURITY.component(new Identity.Service(fleet, service, host));
    }

    /// Whether at most the addresses of an existing Kafka or database differ.
    boolean hasSameComponents(ControlSettings other) {
        return fleet.equals(other.fleet)
                && host.equals(other.host)
                && (kafka == null) == (other.kafka == null)
                && (history == null) == (other.history == null);
    }

    String bus() {
        return kafka == null ? host + ":" + KAFKA_PORT : kafka;
    }

    String url(Identity.Kind service) {
        return ControlHosts.url(host, service);
    }

    Map<String, String> cliUrls() {
        return Stream.of(Identity.Kind.values())
                .collect(Collectors.toMap(service -> "PGBATON_" + service.name() + "_URL", this::url));
    }

    /// Returns the settings that differ between control hosts.
    Map<String, String> ofThisHost(Identity.Kind service) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "quarkus.http.host",
                "0.0.0.0",
                "pgbaton.http.hosts",
                host,
                "pgbaton.security.credentials",
                credentials(service).path().toString()));
        if (service == Identity.Kind.MONITOR) {
            settings.put("pgbaton.failover.url", url(Identity.Kind.FAILOVER));
            settings.put("pgbaton.notifier.url", url(Identity.Kind.NOTIFIER));
        }
        if (service != Identity.Kind.FAILOVER && history == null) {
            settings.put(JDBC_URL, "jdbc:postgresql://127.0.0.1:" + HISTORY_PORT + "/pgbaton");
        }
        return settings;
    }

    /// The connection timeout leaves time for another host within the services' login timeout.
    String historyUrl(Identity.Kind service, ControlHosts hosts) {
        return "jdbc:postgresql://" + hosts.addresses(HISTORY_PORT)
                + "/pgbaton?targetServerType=primary&connectTimeout=1&sslmode=verify-full&sslrootcert="
                + credentials(service).authorities();
    }

    Map<String, String> service(Identity.Kind service, Map<String, String> kafkaLogin, String databasePassword) {
        Map<String, String> settings = ofThisHost(service);
        settings.put("pgbaton.bus", bus());
        settings.put("quarkus.http.port", Integer.toString(ControlHosts.port(service)));
        kafkaLogin.forEach((name, value) -> settings.put("pgbaton.kafka." + name, value));
        if (service == Identity.Kind.NOTIFIER) {
            settings.put("pgbaton.notifier.subscriptions", HostFiles.ETC + "/subscriptions.yaml");
        }
        if (service == Identity.Kind.FAILOVER) {
            settings.put(
                    "pgbaton.security.authority", SECURITY.authority().path().toString());
        } else {
            Optional.ofNullable(history).ifPresent(url -> settings.put(JDBC_URL, url));
            settings.put(
                    "quarkus.datasource.username",
                    history == null && service == Identity.Kind.NOTIFIER ? "pgbaton_notifier" : "pgbaton");
            settings.put("quarkus.datasource.password", databasePassword);
        }
        // Quarkus would expand an expression in a password.
        settings.replaceAll((_, value) -> value.replace("$", "\\$"));
        return settings;
    }

    Map<String, String> agent(Map<String, String> kafkaLogin) {
        Map<String, String> settings = new TreeMap<>(Map.of("bus", bus()));
        kafkaLogin.forEach((name, value) -> settings.put("kafka." + name, value.replaceAll("\\R", " ")));
        return settings;
    }
}
