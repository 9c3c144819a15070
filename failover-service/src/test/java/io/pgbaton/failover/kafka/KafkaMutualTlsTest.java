package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaConnectionCheck;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the errors reported for a broker that authenticates clients with the fleet's certificates.
@Tag("failover")
class KafkaMutualTlsTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String TOPIC = Topic.HEARTBEATS.topicName();

    @TempDir
    Path directory;

    private CredentialsWriter newCa(String name) {
        return new CredentialsWriter(
                CertificateAuthority.create(new CaDirectory(directory.resolve(name)), "prod", InstantSource.system()),
                CredentialsWriter.DEFAULT_VALIDITY);
    }

    private KafkaBroker broker(CredentialsWriter fleet, int port) throws IOException {
        CredentialsDirectory own =
                fleet.write(new Identity.Server("prod", "kafka-1"), List.of(LOOPBACK), directory.resolve("kafka-1"));
        Path pair = directory.resolve("broker.pem");
        Files.writeString(pair, Files.readString(own.key()) + Files.readString(own.certificate()));
        BrokerSettings plain = BrokerSettings.single(directory.resolve("broker"), FreePort.next(), FreePort.next());
        String clients = "CLIENT://127.0.0.1:" + plain.self().port() + ",SECURED://127.0.0.1:" + port;
        KafkaBroker broker = new KafkaBroker(new BrokerSettings(
                plain.directory(),
                plain.self(),
                plain.all(),
                Map.ofEntries(
                        Map.entry(
                                "listeners",
                                clients + ",CONTROLLER://127.0.0.1:"
                                        + plain.self().controllerPort()),
                        Map.entry("advertised.listeners", clients),
                        Map.entry(
                                "listener.security.protocol.map", "CLIENT:PLAINTEXT,SECURED:SSL,CONTROLLER:PLAINTEXT"),
                        Map.entry("ssl.keystore.type", "PEM"),
                        Map.entry("ssl.keystore.location", pair.toString()),
                        Map.entry("ssl.truststore.type", "PEM"),
                        Map.entry("ssl.truststore.location", own.authorities().toString()),
                        Map.entry("listener.name.secured.ssl.client.auth", "required"),
                        Map.entry("ssl.principal.mapping.rules", "RULE:^CN=(agent|server)\\..*$/$1/,DEFAULT"),
                        Map.entry("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                        Map.entry("super.users", "User:ANONYMOUS"))));
        broker.start();
        return broker;
    }

    private static Optional<String> problem(CredentialsDirectory own, int port) throws InterruptedException {
        KafkaEndpoint endpoint = new KafkaEndpoint(LOOPBACK + ":" + port, KafkaSecurity.of(new LiveCredentials(own)));
        return new KafkaConnectionCheck(endpoint, "kafka.").problem(Map.of(TOPIC, Set.of(AclOperation.WRITE)));
    }

    @Test
    void reportsCertificateErrorsInOneLine() throws Exception {
        CredentialsWriter fleet = newCa("fleet");
        CredentialsWriter others = newCa("others");
        Identity node = new Identity.Node("prod", new ClusterId("orders"), new NodeId(1));
        CredentialsDirectory good = fleet.write(node, List.of(LOOPBACK), directory.resolve("good"));
        CredentialsDirectory foreign = others.write(node, List.of(LOOPBACK), directory.resolve("strange"));
        CredentialsDirectory refused = others.write(node, List.of(LOOPBACK), directory.resolve("refused"));
        Files.copy(good.authorities(), refused.authorities(), StandardCopyOption.REPLACE_EXISTING);
        int port = FreePort.next();
        try (KafkaBroker broker = broker(fleet, port);
                Admin admin = Admin.create(Map.of("bootstrap.servers", (Object) broker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();

            assertThat(problem(foreign, port).orElseThrow())
                    .contains("the broker's certificate was issued by an untrusted CA");
            assertThat(problem(refused, port).orElseThrow())
                    .contains("the broker rejected this component's certificate");
            assertThat(problem(good, port).orElseThrow()).contains("does not authorize [WRITE] on topic " + TOPIC);

            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                            new AccessControlEntry("User:agent", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
            // the broker applies a new ACL asynchronously
            KafkaProbe.until(() -> problem(good, port).isEmpty());
        }
    }
}
