package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Publishes events for a notifier and receives the resulting webhooks.
public final class NotifierLoad implements AutoCloseable {

    public static final int SUBSCRIPTIONS = 20;

    private static final int CLUSTERS = 500;
    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration IDLE = Duration.ofMillis(30);

    private final PostCounter receiver = new PostCounter();
    private final KafkaProducer<byte[], byte[]> producer;

    public NotifierLoad(String servers) {
        this.producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "acks", "all"),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    public String url() {
        return receiver.url();
    }

    /// Writes the subscription file and its secret: 20 subscriptions to all load clusters, and one to an idle
    /// cluster.
    public Path write(Path directory) {
        String all = IntStream.range(0, SUBSCRIPTIONS)
                .mapToObj(i -> subscription("load-" + i, "load-*"))
                .collect(Collectors.joining());
        try {
            Files.writeString(directory.resolve("secret"), SECRET);
            return Files.writeString(
                    directory.resolve("subscriptions.yaml"), "subscriptions:\n" + all + subscription("quiet", "quiet"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String subscription(String name, String clusters) {
        return """
                  - name: %s
                    match: {clusters: "%s"}
                    to: {webhook: "%s%s", name: "%s", secret-file: secret, allow-private: true}
                """.formatted(name, clusters, receiver.url(), name, name);
    }

    /// Returns the milliseconds from each event to its webhook, sending one event at a time. The first value
    /// includes waiting for the notifier to start.
    public List<Double> measureLatencies(int events) throws InterruptedException {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            long expected = receiver.posts() + 1;
            long start = System.nanoTime();
            publish("quiet", i);
            awaitWebhooks(expected);
            millis.add((System.nanoTime() - start) / 1e6);
            LockSupport.parkNanos(IDLE.toNanos());
        }
        return millis;
    }

    /// Returns webhooks per second, measured from the first published event to the last webhook.
    public double measureThroughput(int events) throws InterruptedException {
        long expected = receiver.posts() + (long) events * SUBSCRIPTIONS;
        long start = System.nanoTime();
        for (int i = 0; i < events; i++) {
            publish("load-" + i % CLUSTERS, i / CLUSTERS);
        }
        awaitWebhooks(expected);
        return (double) events * SUBSCRIPTIONS * 1e9 / (System.nanoTime() - start);
    }

    private void awaitWebhooks(long expected) throws InterruptedException {
        if (!receiver.await(expected, DELIVERY_TIMEOUT)) {
            throw new FleetException(
                    (expected - receiver.posts()) + " webhooks were not delivered within " + DELIVERY_TIMEOUT);
        }
    }

    private void publish(String cluster, int number) {
        EventKind kind = number % 2 == 0 ? EventKind.SERVER_DOWN : EventKind.SERVER_UP;
        ClusterEvent event = new ClusterEvent(
                UUID.randomUUID().toString(),
                Clock.systemUTC().instant(),
                new ClusterId(cluster),
                new ClusterEvent.Subject(kind.wireName(), new NodeId(2), new Term(5), null),
                new ClusterEvent.Outcome(
                        true,
                        kind.severity(),
                        "The server state of n2 changed",
                        Map.of("lsn", "0/5000060", "timeline", "5")));
        var _ = producer.send(new ProducerRecord<>(
                Topic.EVENTS.topicName(), cluster.getBytes(StandardCharsets.UTF_8), JsonCodec.write(event)));
    }

    @Override
    public void close() {
        producer.close();
        receiver.close();
    }
}
