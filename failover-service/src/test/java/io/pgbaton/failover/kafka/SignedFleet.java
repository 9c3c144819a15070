package io.pgbaton.failover.kafka;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import io.pgbaton.kafka.RecordSigning;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// A fleet with its own CA. Provides each component's Kafka settings for a broker without authentication.
final class SignedFleet {

    private static final String NAME = "test";

    private final KafkaSettings plain;
    private final Path directory;
    private final CredentialsWriter issuer;

    SignedFleet(KafkaSettings plain, Path directory) {
        this.plain = plain;
        this.directory = directory;
        this.issuer = new CredentialsWriter(
                CertificateAuthority.create(
                        new CaDirectory(directory.resolve("authority")), NAME, InstantSource.system()),
                CredentialsWriter.DEFAULT_VALIDITY);
    }

    KafkaSettings service(String name, String signatures) {
        return settings(new Identity.Service(NAME, Identity.Kind.FAILOVER, name), signatures);
    }

    KafkaSettings node(ClusterId cluster, NodeId node) {
        return settings(new Identity.Node(NAME, cluster, node), "require");
    }

    private KafkaSettings settings(Identity identity, String signatures) {
        LiveCredentials credentials = new LiveCredentials(issuer.write(
                identity, List.of(), directory.resolve(identity.uri().replaceAll("[^a-z0-9]+", "-"))));
        RecordSigning records = RecordSigning.of(credentials, SignatureRules.parse(signatures));
        return new KafkaSettings(
                new KafkaEndpoint(plain.bootstrapServers(), KafkaSecurity.NONE, Optional.of(records)),
                plain.partitions());
    }
}
