package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.access.MetricsReference;
import io.pgbaton.fleet.access.Promtool;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(value = ServiceTestResources.class, restrictToAnnotatedClass = true)
@Tag("integration")
class NotifierMetricsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init")
    URI home;

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(home.resolve(path))
                    .timeout(Duration.ofSeconds(20))
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    private String metrics() throws IOException, InterruptedException {
        return get("/metrics").body();
    }

    /// Some metrics appear only after the first delivery.
    @Test
    void exposesValidAndDocumentedMetrics() throws IOException, InterruptedException {
        await().atMost(TIMEOUT).until(() -> get("/q/health/ready").statusCode() == 200);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", System.getProperty(ServiceTestResources.SERVERS)),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            byte[] key = "service-test".getBytes(StandardCharsets.UTF_8);
            var _ = producer.send(new ProducerRecord<>(
                    Topic.EVENTS.topicName(), key, JsonCodec.write(Events.failover("service-test"))));
        }
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .contains(
                                "pgbaton_notifier_delivery_latency_seconds_count{", "pgbaton_notifier_breaker_state{"));

        assertThat(Promtool.problems(metrics())).isEmpty();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(List.of(
                                "backlog",
                                "breaker_state",
                                "dead_letters_total",
                                "deliveries_total",
                                "delivery_latency_seconds_count",
                                "delivery_latency_seconds_max",
                                "events_total",
                                "log_available",
                                "log_lost_notes",
                                "reader_holding",
                                "retry_age_seconds"))
                        .allSatisfy(name -> assertThat(metrics()).containsPattern("\nnotifier_" + name + "[{ ]")));
        assertThat(MetricsReference.difference("notifier", metrics())).isEmpty();
    }
}
