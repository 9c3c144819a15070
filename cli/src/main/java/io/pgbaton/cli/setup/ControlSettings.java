package io.pgbaton.cli.setup;

import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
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

    static final int KAFKA_PORT = 8745;
    static final int CONTROLLER_PORT = 8746;
    static final int HISTORY_PORT = 8744;
    static final SecurityDirectory SECURITY = new SecurityDirectory(HostFiles.ETC.resolve("security"));

    static int port(Identity.Kind service) {
        return switch (service) {
            case FAILOVER -> 8741;
            case MONITOR -> 8742;
            case NOTIFIER -> 8743;
        };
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
        return "https://" + host + ":" + port(service);
    }

    Map<String, String> cliUrls() {
        return Stream.of(Identity.Kind.values())
                .collect(Collectors.toMap(service -> "PGBATON_" + service.name() + "_URL", this::url));
    }

    Map<String, String> service(Identity.Kind service, Map<String, String> kafkaLogin, String databasePassword) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "pgbaton.bus",
                bus(),
                "quarkus.http.host",
                "0.0.0.0",
                "quarkus.http.port",
                Integer.toString(port(service)),
                "pgbaton.http.hosts",
                host,
                "pgbaton.security.credentials",
                SECURITY.component(new Identity.Service(fleet, service, host))
                        .path()
                        .toString()));
        kafkaLogin.forEach((name, value) -> settings.put("pgbaton.kafka." + name, value));
        settings.putAll(
                switch (service) {
                    case FAILOVER ->
                        Map.of(
                                "pgbaton.security.authority",
                                SECURITY.authority().path().toString());
                    case MONITOR ->
                        Map.of(
                                "pgbaton.failover.url",
                                url(Identity.Kind.FAILOVER),
                                "pgbaton.notifier.url",
                                url(Identity.Kind.NOTIFIER));
                    case NOTIFIER -> Map.of("pgbaton.notifier.subscriptions", HostFiles.ETC + "/subscriptions.yaml");
                });
        if (service != Identity.Kind.FAILOVER) {
            settings.put(
                    "quarkus.datasource.jdbc.url",
                    history == null ? "jdbc:postgresql://127.0.0.1:" + HISTORY_PORT + "/pgbaton" : history);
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

    /// Adapts the distribution's sample settings.
    String broker(Map<String, String> sample, CredentialsDirectory credentials) {
        Map<String, String> settings = new HashMap<>(sample);
        settings.put("cluster.id", Uuid.randomUuid().toString());
        settings.put("advertised.listeners", "CLIENT://" + bus());
        settings.put("ssl.keystore.location", credentials.keyStore().toString());
        settings.put("ssl.truststore.location", credentials.authorities().toString());
        return HostFiles.properties(settings);
    }
}
