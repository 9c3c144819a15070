package io.pgbaton.failover.kafka;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.record.SignatureRules;
import io.pgbaton.failover.topic.KafkaSettings;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.BusSecurity;
import io.pgbaton.kafka.SignedRecords;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// A fleet with its own CA. Provides each component's Kafka settings for a broker without authentication.
final class SignedFleet {

    private static final String NAME = "test";

    private final KafkaSettings bus;
    private final Path folder;
    private final NewCredentials issuing;

    SignedFleet(KafkaSettings bus, Path folder) {
        this.bus = bus;
        this.folder = folder;
        this.issuing = new NewCredentials(
                Authority.create(new AuthorityFolder(folder.resolve("authority")), NAME, InstantSource.system()),
                NewCredentials.USUAL_LIFE);
    }

    KafkaSettings service(String name, String signatures) {
        return settings(new Identity.Service(NAME, Identity.Kind.FAILOVER, name), signatures);
    }

    KafkaSettings node(ClusterId cluster, NodeId node) {
        return settings(new Identity.Node(NAME, cluster, node), "require");
    }

    private KafkaSettings settings(Identity identity, String signatures) {
        LiveCredentials credentials = new LiveCredentials(
                issuing.write(identity, List.of(), folder.resolve(identity.uri().replaceAll("[^a-z0-9]+", "-"))));
        SignedRecords records = SignedRecords.of(credentials, SignatureRules.parse(signatures));
        return new KafkaSettings(
                new BusAddress(bus.bootstrapServers(), BusSecurity.NONE, Optional.of(records)), bus.partitions());
    }
}
