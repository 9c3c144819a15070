package io.pgbaton.monitor.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.live.LiveFleet;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that all channels wait for their topics and verify signatures.
@QuarkusTest
@QuarkusTestResource(value = DedicatedKafkaAndHistory.class, restrictToAnnotatedClass = true)
@QuarkusTestResource(value = RequiredSignatures.class, restrictToAnnotatedClass = true)
@Tag("monitor")
class SignedChannelsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Inject
    @SuppressWarnings("NullAway.Init")
    LiveFleet fleet;

    @Inject
    @SuppressWarnings("NullAway.Init")
    ReaderStatus status;

    @TestHTTPResource("/q/health/ready")
    @SuppressWarnings("NullAway.Init")
    URI ready;

    @Test
    void dropsUnsignedRecords() throws Exception {
        String servers = DedicatedKafkaAndHistory.broker().bootstrapServers();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(ready).timeout(TIMEOUT).build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(503);
        }
        assertThat(status.isReady()).isFalse();
        KafkaTopics.createAll(servers, 1);
        await().atMost(TIMEOUT).until(status::isReady);
        try (TestPublisher forger = new TestPublisher(servers);
                KafkaProducer<byte[], byte[]> agent =
                        new KafkaProducer<>(ClientSettings.producer(RequiredSignatures.agent(servers), "agent"))) {
            forger.publish(Node.of("forged", 2).standby(1, 1, 8_000, 7_000));
            forger.flush();
            Heartbeat heartbeat = Node.of("signed", 2).standby(1, 1, 8_000, 7_000);
            agent.send(new ProducerRecord<>(
                            Topic.HEARTBEATS.topicName(),
                            "signed".getBytes(StandardCharsets.UTF_8),
                            JsonCodec.write(heartbeat)))
                    .get();
        }

        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(DedicatedKafkaAndHistory.history()
                                .query("SELECT string_agg(DISTINCT cluster, ',') FROM repmgr.samples"))
                        .isEqualTo("signed"));
        await().atMost(TIMEOUT).until(() -> fleet.now(new ClusterId("signed")).isPresent());
        assertThat(fleet.now(new ClusterId("forged"))).isEmpty();
    }
}
