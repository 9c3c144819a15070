package io.pgbaton.fleet.kafka;

import io.pgbaton.authority.kafka.KafkaAcls;
import io.pgbaton.credentials.CredentialsDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// Builds Kafka TLS settings from the files of a [CredentialsDirectory].
public record KafkaTls(CredentialsDirectory credentials) {

    /// All TLS 1.3 suites, with ChaCha20 first. Brokers and agents here use only the C1 compiler, which has no AES
    /// intrinsics, so AES takes five times as long per message.
    private static final String CIPHER_SUITES =
            "TLS_CHACHA20_POLY1305_SHA256,TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256";

    public static KafkaTls in(Path credentials) {
        return new KafkaTls(new CredentialsDirectory(credentials));
    }

    /// Returns the settings for `server.properties`. Both ports require a client certificate from this fleet's CA,
    /// and ACLs are enforced.
    public Map<String, String> broker() {
        Map<String, String> settings = new HashMap<>(Map.of(
                "listener.security.protocol.map",
                "CLIENT:SSL,CONTROLLER:SSL",
                "ssl.cipher.suites",
                CIPHER_SUITES,
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                credentials.keyStore().toString(),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                credentials.authorities().toString()));
        settings.putAll(KafkaAcls.brokerSettings());

        return settings;
    }

    /// Returns the settings of a client that authenticates with its certificate.
    public Map<String, Object> client() {
        try {
            return Map.of(
                    "security.protocol",
                    "SSL",
                    "ssl.keystore.type",
                    "PEM",
                    "ssl.keystore.key",
                    Files.readString(credentials.key()),
                    "ssl.keystore.certificate.chain",
                    Files.readString(credentials.certificate()),
                    "ssl.truststore.type",
                    "PEM",
                    "ssl.truststore.certificates",
                    Files.readString(credentials.authorities()));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the credentials in " + credentials.path(), e);
        }
    }
}
