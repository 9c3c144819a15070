package io.pgbaton.monitor.kafka;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import io.pgbaton.kafka.RecordSigning;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Configures the monitor to accept only signed records.
public final class RequiredSignatures implements QuarkusTestResourceLifecycleManager {

    private static final String DIRECTORY = "pgbaton.test.signed";
    private static final Duration VALIDITY = Duration.ofDays(1);

    @Override
    public Map<String, String> start() {
        Path directory = TestDirectories.temporary("signed");
        System.setProperty(DIRECTORY, directory.toString());
        CertificateAuthority authority = CertificateAuthority.create(
                new CaDirectory(directory.resolve("authority")), "test", InstantSource.system());
        CredentialsWriter credentials = new CredentialsWriter(authority, VALIDITY);
        CredentialsDirectory own = credentials.write(
                new Identity.Service("test", Identity.Kind.MONITOR, "m1"), List.of(), directory.resolve("monitor"));
        credentials.write(
                new Identity.Node("test", new ClusterId("signed"), new NodeId(2)),
                List.of(),
                directory.resolve("agent"));
        return Map.of(
                "pgbaton.security.credentials",
                own.path().toString(),
                "pgbaton.security.signatures",
                "require",
                "pgbaton.kafka.security.protocol",
                "PLAINTEXT");
    }

    /// Returns the Kafka connection settings for the agent of node 2 in the cluster `signed`.
    static KafkaEndpoint agent(String bootstrapServers) {
        LiveCredentials own = new LiveCredentials(
                new CredentialsDirectory(Path.of(System.getProperty(DIRECTORY)).resolve("agent")));
        return new KafkaEndpoint(
                bootstrapServers,
                KafkaSecurity.NONE,
                Optional.of(RecordSigning.of(own, SignatureRules.all(SignatureRules.Mode.REQUIRE))));
    }

    @Override
    public void stop() {
        TestDirectories.delete(Path.of(System.getProperty(DIRECTORY)));
    }
}
