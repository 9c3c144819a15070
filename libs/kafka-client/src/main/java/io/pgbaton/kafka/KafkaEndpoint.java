package io.pgbaton.kafka;

import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.util.Optional;
import java.util.stream.Stream;

/// The address and security settings of the Kafka cluster.
///
/// @param bootstrapServers `host:port[,host:port]`, with IPv6 addresses in brackets
/// @param records how records are signed and verified; if empty, records are unsigned and all are accepted
public record KafkaEndpoint(String bootstrapServers, KafkaSecurity security, Optional<RecordSigning> records) {

    public KafkaEndpoint(String bootstrapServers, KafkaSecurity security) {
        this(bootstrapServers, security, Optional.empty());
    }

    /// Returns the current control hosts if the configured servers are embedded brokers.
    @Override
    public String bootstrapServers() {
        return ControlHosts.isEmbeddedKafka(bootstrapServers)
                        && security.settings().get(ReloadingSslEngineFactory.CREDENTIALS) instanceof LiveCredentials own
                ? ControlHosts.in(own.directory().path())
                        .readIfValid()
                        .map(hosts -> hosts.brokers(bootstrapServers))
                        .orElse(bootstrapServers)
                : bootstrapServers;
    }

    /// Returns a connection without authentication or TLS.
    public static KafkaEndpoint plain(String bootstrapServers) {
        return new KafkaEndpoint(bootstrapServers, KafkaSecurity.NONE);
    }

    /// Whether all bootstrap servers are on loopback addresses.
    public boolean isLoopback() {
        return Stream.of(bootstrapServers.split(",", -1))
                .map(server -> server.strip().replaceFirst(":\\d+$", ""))
                .allMatch(CertificateHosts::isLoopback);
    }

    /// Returns a one-line warning if the connection is insecure. `prefix` precedes Kafka's setting names in the
    /// configuration file.
    public Optional<String> warning(String prefix) {
        return isLoopback() || security.isEncrypted()
                ? Optional.empty()
                : Optional.of("The connection to Kafka at " + bootstrapServers
                        + " is not encrypted. Anyone on the network can"
                        + " read and forge failover decisions. Set " + prefix
                        + "security.protocol (see docs/installation/kafka.md).");
    }
}
