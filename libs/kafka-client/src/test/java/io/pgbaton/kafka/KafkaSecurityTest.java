package io.pgbaton.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaSecurityTest {

    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required"
            + " username=\"agent\" password=\"hunter2\";";
    private static final Map<String, String> SECURED = Map.of(
            "security.protocol", "SASL_SSL",
            "sasl.mechanism", "SCRAM-SHA-512",
            "sasl.jaas.config", LOGIN,
            "ssl.truststore.password", "hunter2",
            "ssl.truststore.location", "/etc/pgbaton/kafka.p12");

    private static Map<String, String> with(String name, String value) {
        Map<String, String> settings = new HashMap<>(SECURED);
        settings.put(name, value);
        return settings;
    }

    private static Map<String, String> without(String name) {
        Map<String, String> settings = new HashMap<>(SECURED);
        settings.remove(name);
        return settings;
    }

    @Test
    void appliesSettingsToEveryClient() {
        KafkaEndpoint kafka = new KafkaEndpoint("kafka-1:9093", KafkaSecurity.of(SECURED, "kafka."));

        assertThat(kafka.security().isEncrypted()).isTrue();
        assertThat(kafka.warning("kafka.")).isEmpty();
        assertThat(ClientSettings.admin(kafka, "x"))
                .containsAllEntriesOf(kafka.security().settings());
        assertThat(ClientSettings.producer(kafka, "x")).containsEntry("security.protocol", "SASL_SSL");
        assertThat(ClientSettings.consumer(kafka, "x")).containsEntry("sasl.mechanism", "SCRAM-SHA-512");
    }

    @Test
    void backoffIsConfigurableAndKeepsJitter() {
        KafkaEndpoint kafka =
                new KafkaEndpoint("k:1", KafkaSecurity.of(with("reconnect.backoff.ms", "1000"), "kafka."));
        assertThat(ClientSettings.producer(kafka, "x"))
                .containsEntry("security.protocol", "SASL_SSL")
                .containsEntry("reconnect.backoff.ms", 1000)
                .containsEntry("reconnect.backoff.max.ms", 10_000)
                .containsEntry("socket.connection.setup.timeout.ms", 1000);

        KafkaSecurity plain = KafkaSecurity.of(Map.of("socket.connection.setup.timeout.max.ms", "9000"), "kafka.");
        assertThat(ClientSettings.consumer(new KafkaEndpoint("k:1", plain), "x"))
                .containsEntry("socket.connection.setup.timeout.max.ms", 9000)
                .containsEntry("reconnect.backoff.ms", 50);
    }

    @Test
    void rejectsInvalidBackoff() {
        assertThatThrownBy(() -> KafkaSecurity.of(Map.of("reconnect.backoff.max.ms", "50"), "kafka."))
                .hasMessageStartingWith("kafka.reconnect.backoff.max.ms must be greater than");
        for (String value : new String[] {"0", "-5", "1s", "99999999999"}) {
            assertThatThrownBy(() -> KafkaSecurity.of(Map.of("reconnect.backoff.ms", value), "kafka."))
                    .hasMessageStartingWith("kafka.reconnect.backoff.ms is ");
        }
    }

    @Test
    void neverPrintsSecrets() {
        KafkaEndpoint kafka = new KafkaEndpoint("kafka-1:9093", KafkaSecurity.of(SECURED, "kafka."));

        assertThat(kafka.toString()).contains("sasl.jaas.config").doesNotContain("hunter2");
        assertThat(ClientSettings.producer(kafka, "x").toString()).doesNotContain("hunter2");
        assertThatThrownBy(() -> KafkaSecurity.of(with("sasl.jaas.config", "user=agent hunter2"), "kafka."))
                .hasMessageStartingWith("kafka.sasl.jaas.config is invalid: ")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    @Test
    void rejectsSettingsThatAffectLease() {
        for (String name : new String[] {"request.timeout.ms", "acks", "bootstrap.servers", "security.providers"}) {
            assertThatThrownBy(() -> KafkaSecurity.of(with(name, "1"), "pgbaton.kafka."))
                    .hasMessageStartingWith("pgbaton.kafka." + name + " cannot be set: ");
        }
        assertThatThrownBy(() -> KafkaSecurity.of(with("ssl.trustore.location", "/x"), "kafka."))
                .hasMessageStartingWith("kafka.ssl.trustore.location cannot be set: ");
    }

    @Test
    void rejectsIncompleteSecuritySettings() {
        assertThatThrownBy(() -> KafkaSecurity.of(without("security.protocol"), "kafka."))
                .hasMessageStartingWith("kafka.security.protocol is missing: ");
        assertThatThrownBy(() -> KafkaSecurity.of(without("sasl.jaas.config"), "kafka."))
                .hasMessageStartingWith("kafka.sasl.jaas.config is missing: ");
        assertThatThrownBy(() -> KafkaSecurity.of(with("security.protocol", "TLS"), "kafka."))
                .hasMessageStartingWith("kafka.security.protocol: ")
                .hasMessageContaining("SASL_SSL");
    }

    @Test
    void warnsAboutPlainTextOutsideLoopback() {
        assertThat(KafkaEndpoint.plain("127.0.0.1:9092, [::1]:9092,localhost:9093")
                        .warning("kafka."))
                .isEmpty();
        assertThat(KafkaEndpoint.plain("127.0.0.1:9092,kafka-2:9092").warning("kafka."))
                .hasValueSatisfying(line -> assertThat(line).contains("kafka.security.protocol"));
        assertThat(new KafkaEndpoint("k:1", KafkaSecurity.of(with("security.protocol", "SASL_PLAINTEXT"), "kafka."))
                        .warning("kafka."))
                .isPresent();
    }
}
