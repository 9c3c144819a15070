package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import io.pgbaton.kafka.RecordSigning;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rule D3: a failover service that requires signatures accepts the records of an agent with credentials.
@RealKafka
@Tag("agent")
class SignedAgentTest {

    private static final String FLEET = "prod";
    private static final ClusterId CLUSTER = new ClusterId("signed");
    /// The broker also has records of other tests.
    private static final SignatureRules ONLY_OURS =
            new SignatureRules(SignatureRules.Mode.OFF, Map.of(CLUSTER.name(), SignatureRules.Mode.REQUIRE));

    private final KafkaBroker broker;
    private final Path directory = TestDirectories.temporary("signed");
    private final CredentialsWriter credentialsWriter = new CredentialsWriter(
            CertificateAuthority.create(new CaDirectory(directory.resolve("authority")), FLEET, InstantSource.system()),
            CredentialsWriter.DEFAULT_VALIDITY);

    SignedAgentTest(KafkaBroker broker) {
        this.broker = broker;
    }

    private Path configuration() throws IOException {
        Path own = directory.resolve("own");
        var _ = credentialsWriter.write(new Identity.Node(FLEET, CLUSTER, new NodeId(3)), List.of("127.0.0.1"), own);
        Path file = Files.writeString(directory.resolve("agent.conf"), """
            node_id=3
            node_name=n3
            cluster=%s
            witness=true
            bus='%s'
            kafka.security.protocol='PLAINTEXT'
            credentials='%s'
            http_listen='127.0.0.1:%d'
            peer_listen='127.0.0.1:%d'
            state_directory='%s'
            """.formatted(
                CLUSTER, broker.bootstrapServers(), own, FreePort.next(), FreePort.next(), directory.resolve("state")));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file;
    }

    private KafkaEndpoint failover() {
        LiveCredentials credentials = new LiveCredentials(credentialsWriter.write(
                new Identity.Service(FLEET, Identity.Kind.FAILOVER, "s1"), List.of(), directory.resolve("failover")));
        return new KafkaEndpoint(
                broker.bootstrapServers(), KafkaSecurity.NONE, Optional.of(RecordSigning.of(credentials, ONLY_OURS)));
    }

    @Test
    void agentRecordsPassSignatureVerification() throws IOException {
        KafkaTopics.createAll(broker, 4);
        Path file = configuration();
        KafkaEndpoint failover = failover();
        OsUser.forServers().own(directory);
        Process agent = new ProcessBuilder(OsUser.forServers().command(AgentProgram.commandLine(file)))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("agent.log").toFile())
                .start();
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(ClientSettings.consumer(failover, "signed-agent-test"))) {
            List<TopicPartition> all = List.of(Topic.HEARTBEATS, Topic.EVENTS).stream()
                    .flatMap(topic -> consumer.partitionsFor(topic.topicName()).stream())
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Set<String> topics = new HashSet<>();
            await().atMost(Duration.ofSeconds(90)).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                    if (new String(record.key(), StandardCharsets.UTF_8).equals(CLUSTER.name())) {
                        topics.add(record.topic());
                    }
                });
                return topics.size() == 2;
            });
            assertThat(failover.records().orElseThrow().violations().counts()).isEmpty();
        } finally {
            agent.destroyForcibly();
            TestDirectories.delete(directory);
        }
    }
}
