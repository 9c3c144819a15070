package io.pgbaton.failover.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.listen.ExposureCheck;
import io.pgbaton.service.login.CurrentCaller;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Calls the resource methods directly, as Quarkus does, against a real Kafka broker.
@RealKafka
@Tag("failover")
class RequestResourceTest {

    private static final String UNREACHABLE = FreePort.closedAddress();
    private static final String REGISTER =
            "{\"by\":\"alice\",\"dryRun\":%s,\"wish\":{\"type\":\"register-primary\",\"node\":1}}";

    private final String cluster = UniqueName.startingWith("h");
    private final KafkaBroker broker;
    private FailoverService service;
    private RequestResource resource;

    RequestResourceTest(KafkaBroker broker) {
        this.broker = broker;
        this.service = serviceAt(UNREACHABLE);
        this.resource = new RequestResource(service, CurrentCaller.anonymous(), ExposureCheck.onLoopback());
    }

    @AfterEach
    void stop() {
        service.stop(new ShutdownEvent());
    }

    private static FailoverService serviceAt(String bus) {
        return new FailoverService(new Config(bus), ServiceCredentials.none(), new SimpleMeterRegistry());
    }

    private void start() {
        service.stop(new ShutdownEvent());
        service = serviceAt(broker.bootstrapServers());
        resource = new RequestResource(service, CurrentCaller.anonymous(), ExposureCheck.onLoopback());
        service.start(new StartupEvent());
        await().atMost(Duration.ofSeconds(60)).until(service.thread()::isReady);
    }

    private void publishNodeReports() {
        ScriptedAgent agent = new ScriptedAgent(new ClusterId(cluster), 1);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            var _ = producer.send(heartbeats(
                    JsonCodec.write(new NodeDescribed(new ClusterId(cluster), agent.node, agent.boot, agent.profile))));
            var _ = producer.send(heartbeats(JsonCodec.write(agent.beat())));
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> resource.view(cluster).getStatus() == 200);
    }

    private ProducerRecord<byte[], byte[]> heartbeats(byte[] value) {
        return new ProducerRecord<>(Topic.HEARTBEATS.topicName(), cluster.getBytes(StandardCharsets.UTF_8), value);
    }

    private static String body(Response response) {
        return new String((byte[]) response.getEntity(), StandardCharsets.UTF_8);
    }

    private static void assertError(Response response, int status) {
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(body(response)).startsWith("{\"error\":\"").doesNotContain("\\n", "\n", "Exception", "\tat ");
    }

    @Test
    void rejectsRequestsBeforeCatchingUp() {
        assertError(resource.submit(cluster, REGISTER.formatted(false)), 503);
        assertError(resource.submit(cluster, REGISTER.formatted(true)), 503);
        assertError(new ExplainResource(service, CurrentCaller.anonymous()).explanations(cluster), 503);
    }

    @Test
    void rejectsMalformedBodyWithOneLineError() {
        for (String body : new String[] {
            "",
            "null",
            "[]",
            "{",
            "not json",
            "{}",
            "{\"by\":\"alice\"}",
            "{\"by\":\"\",\"wish\":{\"type\":\"switchover\",\"to\":2}}",
            "{\"by\":\"alice\",\"wish\":{\"type\":\"from-the-future\"}}",
            "{\"by\":\"alice\",\"wish\":{\"type\":\"switchover\",\"to\":\"two\"}}",
            "{\"by\":\"alice\",\"wish\":{\"type\":\"register-primary\"}}",
            "{\"by\":\"alice\",\"wish\":{\"type\":\"reregister-primary\"}}",
            "{\"by\":\"alice\",\"wish\":{\"type\":\"remove-cluster\",\"unreachableStopped\":\"maybe\"}}",
            "{\"by\":\"alice\",\"id\":\"\",\"wish\":{\"type\":\"switchover\",\"to\":2}}"
        }) {
            assertError(resource.submit(cluster, body), 400);
        }
        assertError(resource.submit("no such name!", REGISTER.formatted(false)), 400);
        assertError(resource.view("no such name!"), 400);
        assertError(new ExplainResource(service, CurrentCaller.anonymous()).explanations("no such name!"), 400);
        assertError(new ExplainResource(service, CurrentCaller.anonymous()).whatIf(cluster, "first"), 400);
        assertError(new ExplainResource(service, CurrentCaller.anonymous()).whatIf(cluster, null), 400);
        assertError(resource.status("x".repeat(65)), 400);
    }

    @Test
    void returnsNotFoundForUnknownClusterOrRequest() {
        start();
        assertError(resource.submit(cluster, REGISTER.formatted(false)), 404);
        assertError(resource.view(cluster), 404);
        assertError(new ExplainResource(service, CurrentCaller.anonymous()).explanations(cluster), 404);
        assertError(new ExplainResource(service, CurrentCaller.anonymous()).whatIf(cluster, "1"), 404);
        assertError(resource.status("unheard-of"), 404);
    }

    @Test
    void exposesLabelsSetByCommandForAuthorization() {
        start();
        publishNodeReports();
        assertThat(resource.submit(cluster, REGISTER.formatted(false)).getStatus())
                .isEqualTo(202);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> body(resource.view(cluster)).contains("promoting"));
        assertThat(service.labelsOf(new ClusterId(cluster))).isEmpty();

        String label = "{\"by\":\"alice\",\"wish\":{\"type\":\"label-cluster\",\"labels\":{\"team\":\"payments\"}}}";
        assertThat(resource.submit(cluster, label).getStatus()).isEqualTo(202);

        await().atMost(Duration.ofSeconds(60))
                .until(() -> service.labelsOf(new ClusterId(cluster)).equals(Map.of("team", "payments")));
    }

    @Test
    void answersDryRunAndAcceptsRequest() {
        start();
        publishNodeReports();
        assertThat(body(new ExplainResource(service, CurrentCaller.anonymous()).explanations(cluster)))
                .isEqualTo("[]");
        Response dry = resource.submit(cluster, REGISTER.formatted(true));
        assertThat(dry.getStatus()).isEqualTo(200);
        String dryRun = "{\"by\":\"alice\",\"dryRun\":true,\"wish\":%s}";
        assertThat(body(resource.submit(cluster, dryRun.formatted("{\"type\":\"reregister-primary\",\"node\":1}"))))
                .contains("promote n1 as the first primary");
        assertThat(body(resource.submit(cluster, dryRun.formatted("{\"type\":\"remove-cluster\"}"))))
                .contains("the cluster is not registered");
        Response accepted = resource.submit(cluster, REGISTER.formatted(false));
        assertThat(accepted.getStatus()).as(body(accepted)).isEqualTo(202);
        assertThat(body(accepted)).contains("\"id\"", "Requested by alice");
    }

    @Test
    void warnsAboutPlaintextToRemoteKafka() {
        // reaches the test's broker, but is not a loopback address
        String address = "0.0.0.0:" + broker.port();
        FailoverService remote = serviceAt(address);
        assertThat(remote.warnings())
                .singleElement()
                .asString()
                .startsWith("The connection to Kafka at " + address + " is not encrypted")
                .contains("pgbaton.kafka.security.protocol");
        remote.thread().close();
    }

    private record Config(String bus) implements FailoverConfig {
        @Override
        public Map<String, String> kafka() {
            return Map.of();
        }

        @Override
        public Topics topics() {
            return new TopicDefaults(4, OptionalInt.empty());
        }

        @Override
        public Http http() {
            return Optional::empty;
        }

        @Override
        public Failover failover() {
            return new Defaults();
        }

        @Override
        public Traces traces() {
            return new NoTraces();
        }
    }

    private record TopicDefaults(int partitions, OptionalInt replicationFactor) implements FailoverConfig.Topics {}

    private record NoTraces() implements FailoverConfig.Traces {
        @Override
        public Optional<String> endpoint() {
            return Optional.empty();
        }

        @Override
        public Map<String, String> headers() {
            return Map.of();
        }
    }

    private record Defaults() implements FailoverConfig.Failover {
        @Override
        public Duration leaseGrace() {
            return Duration.ofSeconds(30);
        }

        @Override
        public Duration lease() {
            return Duration.ofSeconds(3);
        }

        @Override
        public double drift() {
            return 0.01;
        }

        @Override
        public Duration electionTimeout() {
            return Duration.ofMillis(500);
        }

        @Override
        public Duration promotionTimeout() {
            return Duration.ofSeconds(30);
        }

        @Override
        public Duration switchoverTimeout() {
            return Duration.ofSeconds(60);
        }

        @Override
        public long switchoverArchiveReady() {
            return 128;
        }

        @Override
        public Duration switchoverOldestTransaction() {
            return Duration.ofSeconds(60);
        }

        @Override
        public String switchoverSpareWal() {
            return "256MiB";
        }

        @Override
        public String maximumLag() {
            return "16MiB";
        }

        @Override
        public Duration minimumFailoverInterval() {
            return Duration.ofMinutes(10);
        }

        @Override
        public boolean failoverWhenPrimaryGone() {
            return false;
        }

        @Override
        public FailoverRules.OnServerCrash onServerCrash() {
            return FailoverRules.OnServerCrash.PROMOTE;
        }

        @Override
        public Duration tailRescueTimeout() {
            return Duration.ofSeconds(2);
        }

        @Override
        public SynchronousRules.Mode synchronousMode() {
            return SynchronousRules.Mode.OFF;
        }

        @Override
        public int synchronousStandbys() {
            return 1;
        }

        @Override
        public Map<String, FailoverConfig.ClusterOverrides> clusters() {
            return Map.of();
        }
    }
}
