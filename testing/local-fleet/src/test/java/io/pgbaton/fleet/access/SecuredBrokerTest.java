package io.pgbaton.fleet.access;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.authority.kafka.KafkaAcls;
import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTls;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.FreePort;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests authentication and ACLs on a broker that is configured as in a secured fleet.
@Tag("tools")
class SecuredBrokerTest {

    @TempDir
    private static Path root;

    private static FleetPlan plan;
    private static FleetDirectory folder;
    private static KafkaBroker broker;

    @BeforeAll
    static void startBroker() throws InterruptedException, ExecutionException, TimeoutException {
        plan = FleetPlan.defaults(21_000, 1);
        folder = new FleetDirectory(root);
        BrokerSettings plain = BrokerSettings.single(folder.broker(1), FreePort.next(), FreePort.next());
        broker = new KafkaBroker(new BrokerSettings(
                plain.directory(),
                plain.self(),
                plain.all(),
                KafkaTls.in(folder.serverCredentials(folder.broker(1))).broker()));
        // As in a fleet, the broker starts first and waits for its certificate.
        Thread starting = Thread.ofPlatform().start(broker::start);
        SandboxCa.create(plan, folder);
        starting.join();
        try (Admin administrator = Admin.create(clientSettings(folder.operatorCredentials()))) {
            KafkaAcls.apply(administrator);
            administrator
                    .createTopics(Arrays.stream(Topic.values())
                            .map(topic -> new NewTopic(topic.topicName(), 1, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    private static Map<String, Object> clientSettings(Path credentials) {
        Map<String, Object> settings = new HashMap<>(KafkaTls.in(credentials).client());
        settings.put("bootstrap.servers", broker.bootstrapServers());
        settings.put("max.block.ms", "10000");
        return settings;
    }

    private static void write(Path credentials, Topic topic) throws Exception {
        write(clientSettings(credentials), topic);
    }

    private static void write(Map<String, Object> settings, Topic topic) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic.topicName(), "orders", "x"))
                    .get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void agentWritesOnlyToItsPermittedTopics() {
        Path agent = folder.credentials(plan.node("orders/n1"));

        assertThatCode(() -> write(agent, Topic.HEARTBEATS)).doesNotThrowAnyException();
        assertThatCode(() -> write(agent, Topic.DECISIONS)).doesNotThrowAnyException();
        assertThatThrownBy(() -> write(agent, Topic.VIEWS)).hasRootCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void monitorCannotWriteDecisions() {
        Path monitor = folder.credentials(ServiceInstance.first(ServiceKind.MONITOR));

        assertThatThrownBy(() -> write(monitor, Topic.DECISIONS))
                .hasRootCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void agentCannotUseFailoverTransactionalId() {
        Map<String, Object> agent = clientSettings(folder.credentials(plan.node("orders/n1")));
        agent.put("transactional.id", "pgbaton-failover-0");

        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(agent, new StringSerializer(), new StringSerializer())) {
            assertThatThrownBy(producer::initTransactions).isInstanceOf(TransactionalIdAuthorizationException.class);
        }
    }

    @Test
    void rejectsCertificateFromAnotherFleet(@TempDir Path elsewhere) {
        FleetDirectory otherFleet = new FleetDirectory(elsewhere);
        SandboxCa.create(plan, otherFleet);
        Map<String, Object> settings = clientSettings(otherFleet.operatorCredentials());
        settings.put(
                "ssl.truststore.certificates",
                KafkaTls.in(folder.operatorCredentials()).client().get("ssl.truststore.certificates"));

        assertThatThrownBy(() -> write(settings, Topic.HEARTBEATS)).hasRootCauseInstanceOf(SSLException.class);
    }
}
